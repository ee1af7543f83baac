package dev.handoff.tools.simulate;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec.TargetRole;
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
import java.util.function.Supplier;

/**
 * Compares the clones of a random cluster node by node. In a spec they run on every node that is
 * up. Pacemaker must run them there too, unless a documented reason applies; then it must not.
 *
 * @param problem the spec in the state of the CIB
 * @param cib the cluster {@link WithoutClones}
 * @param theirs the nodes of each primitive according to crm_simulate
 * @param theirsUnordered supplies the same without the orders that the cloned services wait for
 */
record CloneComparison(
    ClusterSpec spec,
    PlacementProblem problem,
    PlacementProblem cib,
    Map<String, String> theirs,
    Supplier<Map<String, String>> theirsUnordered) {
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
    for (Unit unit : cib.units()) {
      if (unit.name().matches("(gateway|proxy)-clone")) {
        for (Member clone : unit.members()) {
          problem.nodes().forEach(node -> results.add(compare(clone, node)));
        }
      }
    }
    return results;
  }

  private Instance compare(Member clone, Candidate node) {
    String id = clone.name();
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
    return theirsUnordered.get().getOrDefault("proxy", "").contains(node.name());
  }

  private boolean isEverywhere(String id, boolean managed) {
    return SpecPlacement.runsEverywhere(spec, id)
        && spec.groupOf(id).orElseThrow().options(id).managed() == managed;
  }

  /** Places only the spec's cloned services on only this node. */
  private boolean isAtThreshold(Candidate node) {
    List<Unit> services =
        members(problem).stream()
            .filter(m -> m.name().matches("proxy|cache"))
            .map(CloneComparison::alone)
            .toList();
    return Placement.place(
            new PlacementProblem(
                problem.now(), new Policy(true, false), List.of(node), services, List.of()))
        .units()
        .stream()
        .anyMatch(unit -> !unit.isFullyPlaced());
  }

  private static Unit alone(Member service) {
    var settings =
        new Member.Settings(
            service.settings().meta(), true, TargetRole.STARTED, true, Member.Stay.FREE);
    return new Unit(
        service.name(),
        0,
        List.of(new Member(service.name(), settings, service.observed())),
        false);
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
