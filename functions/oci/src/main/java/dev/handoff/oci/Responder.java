package dev.handoff.oci;

import com.google.gson.JsonObject;
import dev.handoff.controller.Operator.Reply;
import dev.handoff.controller.port.CloudUnavailable;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EvaluationSummary;
import dev.handoff.dispatch.EvaluationsFailed;
import dev.handoff.dispatch.EventLog;
import dev.handoff.events.json.Json;
import java.util.Map;

/**
 * Answers the events of Oracle Cloud.
 *
 * @param accepted all other calls are refused, and change nothing
 */
record Responder(Dispatcher dispatcher, AcceptedCalls accepted) {

  /**
   * Answers one event.
   *
   * @return JSON for the caller
   * @throws CloudUnavailable if the clusters cannot be listed
   * @throws EvaluationsFailed if clusters could not be evaluated; all others were. A beacon that
   *     hears of it calls again
   */
  String answer(Event event, EventLog log) {
    if (!accepted.include(event)) {
      return refused(event, log);
    }
    return switch (event) {
      case Event.Schedule _ -> dispatcher.schedule(log);
      case Event.Look look -> look(look, log);
      case Event.Operator(var asked) -> dispatcher.operate(asked, log);
      case Event.Doctor _ -> dispatcher.checkup(log);
    };
  }

  /**
   * An answer, not a failure: a person who has an old description of the installation gets to know
   * what to do, and a node that tries commands does not set off the alarm on failures.
   */
  private String refused(Event event, EventLog log) {
    String call = event.getClass().getSimpleName();
    log.error("refused-call", Map.of("call", call, "accepted", accepted.description()));
    Reply refused =
        new Reply.Refused(
            "this function accepts only %s; Terraform's output 'deployment' names the other one"
                .formatted(accepted.description()));
    return Json.write(refused, Reply.class);
  }

  /** Messages that are no beats are nobody's, and come no better a second time. */
  private String look(Event.Look look, EventLog log) {
    for (String detail : look.unreadable()) {
      log.error("bad-record", Map.of("detail", detail));
    }
    EvaluationSummary survey = dispatcher.evaluate(look.clusters(), look.trigger(), log);
    if (!survey.failures().isEmpty()) {
      throw new EvaluationsFailed(survey.failures(), look.clusters().size());
    }
    JsonObject reply = new JsonObject();
    reply.addProperty("evaluated", survey.outcomes().size());
    return reply.toString();
  }
}
