package dev.handoff.config;

import dev.handoff.events.Plan;
import java.util.List;

/**
 * Applies the rules of {@link SpecChecks} to a plan. A node runs what its plan says, often as root,
 * and names of the plan become names of files there; so it checks each plan itself.
 */
public final class PlanChecks {

  private PlanChecks() {}

  /** Returns the errors of a plan, one per line; empty if it is valid. */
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
