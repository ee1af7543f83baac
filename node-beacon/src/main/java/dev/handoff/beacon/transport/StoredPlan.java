package dev.handoff.beacon.transport;

import dev.handoff.beacon.loop.message.Event;
import dev.handoff.config.PlanChecks;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.text.PlainText;
import java.util.List;

/**
 * A plan as the store holds it. Transports only deliver the text, so whether a beacon can use a
 * plan is decided in one place, for every store and for the simulation.
 */
public record StoredPlan(String json) {

  /** The reason is sent in heartbeats, which should stay small. */
  private static final int MAX_REASON_LENGTH = 200;

  /** The part of a plan that every version of the beacon can read. */
  record Header(String version) {}

  /**
   * Fetches this node's plan, and blocks until the store answers.
   *
   * @return what {@link #read} returns, or {@link Event.PlanUnavailable}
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
      // The function was upgraded first, and the spec uses a type of check that this beacon does
      // not know. Unless the beat says so, the node gets groups that it cannot start.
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
    return new Event.PlanRefused(version, PlainText.line(reason, MAX_REASON_LENGTH));
  }
}
