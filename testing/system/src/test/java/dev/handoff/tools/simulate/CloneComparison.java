package dev.handoff.tools.simulate;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.Candidate.Availability;
import dev.handoff.placement.Member;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.Policy;
import dev.handoff.placement.Unit;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the clones of a random cluster node by node. In a spec they run on every node that is
 * up. Pacemaker must run them there too, unless a documented reason applies; then it must not.
 *
 * @param problem the spec in the state of the CIB
 * @param theirs the nodes of each primitive according to crm_simulate
 */
record CloneComparison(
    ClusterSpec spec, PlacementProblem problem, PlacementProblem cib, Map<String, String> theirs) {
  /** The result for one cloned primitive on one node. */
  enum Instance {
    EQUAL,
    ALSO_ON_STANDBY,
    ALSO_WITH_STOP_ALL,
    ALSO_AT_THRESHOLD,
    ALSO_WITHOUT_ITS_PRIMARY,
    ALSO_WHILE_AN_ORDER_BLOCKS,
    ALSO_UNMANAGED_PING,
    DIFFERENT
  }

  Set<Instance> results() {
    Set<Instance> results = EnumSet.noneOf(Instance.class);
    for (Member clone : members(cib)) {
      if (clone.name().matches("(gateway|proxy|cache):0")) {
        problem.nodes().forEach(node -> results.add(compare(clone, node)));
      }
    }
    return results;
  }

  private Instance compare(Member clone, Candidate node) {
    String id = CloneIndex.withoutNumber(clone.name());
    boolean ping = id.equals("gateway");
    boolean runs = runs(id, node);
    if (ping ? spec.probes().isEmpty() : !isEverywhere(id, clone.settings().managed())) {
      return Instance.DIFFERENT;
    }
    if (node.availability() == Availability.OFFLINE) {
      return runs ? Instance.DIFFERENT : Instance.EQUAL;
    }
    if (!clone.settings().managed()) {
      // Neither side starts or stops an unmanaged service, but a probe always runs.
      return ping && !runs ? Instance.ALSO_UNMANAGED_PING : Instance.EQUAL;
    }
    Instance expected = expected(ping, node);
    return runs == (expected == Instance.EQUAL) ? expected : Instance.DIFFERENT;
  }

  private Instance expected(boolean ping, Candidate node) {
    if (node.availability() == Availability.STANDBY) {
      return Instance.ALSO_ON_STANDBY;
    }
    if (spec.stopsAll()) {
      return Instance.ALSO_WITH_STOP_ALL;
    }
    if (ping) {
      return Instance.EQUAL;
    }
    if (isAtThreshold(node)) {
      return Instance.ALSO_AT_THRESHOLD;
    }
    // Pacemaker also runs the instance if its primary got this node but cannot start.
    if (runs("proxy", node)) {
      return Instance.EQUAL;
    }
    if (lacksPrimary(node)) {
      return Instance.ALSO_WITHOUT_ITS_PRIMARY;
    }
    return runsWithoutItsOrders(node) ? Instance.ALSO_WHILE_AN_ORDER_BLOCKS : Instance.EQUAL;
  }

  private boolean runsWithoutItsOrders(Candidate node) {
    List<PlacementConstraint> others =
        cib.constraints().stream()
            .filter(
                c -> !(c instanceof PlacementConstraint.Order o && o.then().equals("proxy-clone")))
            .toList();
    return SpecPlacement.place(
            new PlacementProblem(cib.now(), cib.policy(), cib.nodes(), cib.units(), others))
        .getOrDefault("proxy", "")
        .contains(node.name());
  }

  private boolean isEverywhere(String id, boolean managed) {
    return spec.groupOf(id)
        .filter(group -> group.options(id).managed() == managed)
        .flatMap(group -> group.resource(id))
        .filter(r -> r instanceof Service s && s.runs() == Service.Runs.EVERYWHERE)
        .isPresent();
  }

  /** Places only the spec's cloned services on only this node. */
  private boolean isAtThreshold(Candidate node) {
    List<Unit> services =
        members(problem).stream()
            .filter(m -> m.name().matches("proxy|cache"))
            .map(m ->
                Unit.ofSingleResource(
                    new Member(
                        m.name(),
                        Member.Settings.DEFAULT.withMeta(m.settings().meta()),
                        m.observed())))
            .toList();
    return Placement.place(
            new PlacementProblem(
                problem.now(),
                new Policy(true, false, false, Policy.Quorum.HELD),
                List.of(node),
                services,
                List.of()))
        .units()
        .stream()
        .anyMatch(unit -> !unit.isFullyPlaced());
  }

  private boolean lacksPrimary(Candidate node) {
    return cib.constraints().stream()
        .anyMatch(constraint ->
            constraint instanceof PlacementConstraint.Colocation c
                && c.dependent().equals("proxy-clone")
                && !runs(lastMember(c.primary()), node));
  }

  private String lastMember(String id) {
    return cib.units().stream()
        .filter(unit -> unit.name().equals(id))
        .map(unit -> unit.members().getLast().name())
        .findFirst()
        .orElse(id);
  }

  private boolean runs(String id, Candidate node) {
    return List.of(theirs.getOrDefault(id, "").split(",", -1)).contains(node.name());
  }

  private static List<Member> members(PlacementProblem problem) {
    return problem.units().stream().flatMap(unit -> unit.members().stream()).toList();
  }
}
