package dev.handoff.oci;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EvaluationSummary;
import dev.handoff.dispatch.EvaluationsFailedException;
import dev.handoff.dispatch.EventLog;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.JsonBuilder;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Handles Oracle Cloud events.
 *
 * @param accepted the calls to handle; all others are refused without effect
 * @param healthReporter gets the result of each periodic evaluation, for the alarms
 */
record FunctionResponder(
    Dispatcher dispatcher,
    AcceptedCalls accepted,
    BiConsumer<EvaluationSummary, EventLog> healthReporter) {

  /**
   * Handles one event.
   *
   * @return JSON for the caller
   * @throws CloudUnavailableException if the clusters cannot be listed
   * @throws EvaluationsFailedException if some evaluations failed. The others have run. A beacon
   *     retries on this error
   */
  String handleEvent(FunctionEvent event, EventLog log) {
    if (!accepted.accepts(event)) {
      return refuseEvent(event, log);
    }
    return switch (event) {
      case FunctionEvent.Schedule _ ->
          dispatcher.runScheduled(log, summary -> healthReporter.accept(summary, log));
      case FunctionEvent.Evaluate request -> evaluateClusters(request, log);
      case FunctionEvent.Operator(var operatorEvent) ->
          dispatcher.handleOperatorEvent(operatorEvent, log);
      case FunctionEvent.Doctor _ -> dispatcher.selfTest(log);
    };
  }

  /**
   * Returns a refusal instead of throwing. An operator with outdated installation settings sees the
   * fix, and a node that sends commands does not trigger the failure alarm.
   */
  private String refuseEvent(FunctionEvent event, EventLog log) {
    String call = event.getClass().getSimpleName();
    log.error("refused-call", Map.of("call", call, "accepted", accepted.description()));
    Reply refused =
        new Reply.Refused(
            "this function accepts only %s; Terraform's output 'deployment' names the other one"
                .formatted(accepted.description()));
    return Json.write(refused, Reply.class);
  }

  /** Malformed messages belong to no cluster, and a retry would not help. */
  private String evaluateClusters(FunctionEvent.Evaluate request, EventLog log) {
    for (String detail : request.unreadable()) {
      log.error("bad-record", Map.of("detail", detail));
    }
    EvaluationSummary summary = dispatcher.evaluate(request.clusters(), request.trigger(), log);
    if (request.trigger() == Trigger.SCHEDULE) {
      healthReporter.accept(summary, log);
    }
    if (!summary.failures().isEmpty()) {
      throw new EvaluationsFailedException(summary.failures(), request.clusters().size());
    }
    return JsonBuilder.of("evaluated", summary.outcomes().size()).toString();
  }
}
