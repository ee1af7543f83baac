package dev.handoff.config;

import dev.handoff.events.Plan;
import java.util.List;

/**
 * Validates a node's plan with the rules of {@link SpecChecks}. Each node validates its plan
 * itself, because it runs the plan's commands, often as root, and uses names from the plan as file
 * names.
 */
public final class PlanChecks {

  private PlanChecks() {}

  /**
   * Returns a one-line message for each error in the plan, or an empty list if the plan is valid.
   */
  public static List<String> findProblems(Plan plan) {
    Problems problems = new Problems("plan");
    Names names = new Names(problems);
    names.declareAll(List.of(), plan.groups(), plan.probes());
    SpecChecks checks = new SpecChecks(problems, names, Origin.NONE);
    checks.checkPartsSharedWithPlans(
        plan.cluster(), plan.beat(), plan.selfFencing(), plan.groups(), plan.probes());
    ValueChecks values = checks.values();
    values.checkText(
        Origin.NONE.withFallbackLabel("the name of the node"), plan.node(), Formats.NODE_NAME);
    for (Plan.Peer peer : plan.watch()) {
      values.checkText(
          Origin.NONE.withFallbackLabel("the name of a peer"), peer.node(), Formats.NODE_NAME);
    }
    return values.errorMessages();
  }
}
