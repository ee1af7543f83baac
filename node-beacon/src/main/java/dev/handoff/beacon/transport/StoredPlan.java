package dev.handoff.beacon.transport;

import dev.handoff.beacon.loop.message.Event;
import dev.handoff.config.PlanChecks;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.text.PlainText;
import dev.handoff.events.text.Secrets;
import java.util.List;

/**
 * The unparsed JSON of a plan from the store. Transports only deliver the text, so that this class
 * alone decides whether the beacon can use a plan, for every store and for the simulation.
 */
public record StoredPlan(String json) {

  /**
   * The maximum length of the reason for refusing a plan. The reason is sent in heartbeats, which
   * should stay small.
   */
  private static final int MAX_REASON_LENGTH = 200;

  /** The part of a plan that every version of the beacon can read. */
  record Header(String version) {}

  /**
   * Fetches this node's plan, and blocks until the store answers.
   *
   * @return the result of {@link #read}, or {@link Event.PlanUnavailable} if the plan could not be
   *     fetched
   */
  public static Event fetch(Transport transport) {
    try {
      return transport.readPlan().read();
    } catch (StoreUnavailableException e) {
      return new Event.PlanUnavailable(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Parses and checks the plan.
   *
   * @return {@link Event.PlanArrived}, or {@link Event.PlanRefused} with the reason
   */
  public Event read() {
    try {
      Plan plan = Json.read(json, Plan.class);
      List<String> problems = PlanChecks.findProblems(plan);
      return problems.isEmpty()
          ? new Event.PlanArrived(plan)
          : createPlanRefusedEvent(plan.version(), String.join("; ", problems));
    } catch (MalformedMessageException e) {
      // Refuse an unreadable plan explicitly, so that the heartbeat reports it. Otherwise the node
      // would be given groups that it cannot start. For example, the controller may have been
      // upgraded first, and the spec may use a type of check that this beacon does not know.
      return createPlanRefusedEvent(
          parsePlanVersion(), "this beacon cannot read it, and may be too old: " + e.getMessage());
    }
  }

  private String parsePlanVersion() {
    try {
      return Json.read(json, Header.class).version();
    } catch (MalformedMessageException _) {
      return "of an unknown version";
    }
  }

  private static Event createPlanRefusedEvent(String version, String reason) {
    return new Event.PlanRefused(version, PlainText.line(Secrets.mask(reason), MAX_REASON_LENGTH));
  }
}
