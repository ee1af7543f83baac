package dev.handoff.config;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import java.util.List;

/**
 * The reader's rules for a plan. A node runs what its plan says, often as root, and names of the
 * plan become names of files there; so it checks each plan itself.
 */
public final class PlanChecks {

  private PlanChecks() {}

  /** Returns the errors of a plan, one per line; empty if it is valid. */
  public static List<String> problems(Plan plan) {
    ValueChecks values = new ValueChecks(new Problems("plan"));
    values.checkFormat("the name of the cluster", plan.cluster(), Formats.CLUSTER_NAME);
    values.checkFormat("the name of the node", plan.node(), Formats.NODE_NAME);
    values.timing(plan.beat(), plan.isolation());
    plan.groups().forEach(new GroupChecks(values)::check);
    plan.probes().forEach(new ProbeChecks(values)::check);
    values.unique("group", plan.groups().stream().map(GroupSpec::name).toList());
    values.unique(
        "resource",
        plan.groups().stream()
            .flatMap(group -> group.resources().stream())
            .map(Resource::name)
            .toList());
    values.unique("probe", plan.probes().stream().map(Probe::name).toList());
    plan.watch()
        .forEach(peer -> values.checkFormat("the name of a peer", peer.node(), Formats.NODE_NAME));
    return values.found();
  }
}
