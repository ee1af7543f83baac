package dev.handoff.tools.simulate;

import static dev.handoff.tools.simulate.CibVariant.plain;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.NodeStatusUpdate;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.selection.PlacementInput;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.Member;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.Unit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Places a spec as the controller does, in the situation that the status of a CIB describes. */
final class SpecPlacement {
  private SpecPlacement() {}

  /** Returns the controller's problem for the spec. */
  static PlacementProblem of(ClusterSpec spec, PlacementProblem cib) {
    ClusterRecord record = Operations.create(spec, 1, cib.now(), null);
    ClusterLiveness liveness =
        Liveness.judge(
            new Evidence(record, readings(spec, cib), Map.of(), Duration.ZERO, cib.now()));
    PlacementProblem configured =
        PlacementInput.of(NodeStatusUpdate.apply(record, liveness, cib.now()), liveness, cib.now());
    Map<String, Member.Observed> seen = new HashMap<>();
    cib.units()
        .forEach(unit -> unit.members().forEach(m -> seen.put(plain(m.name()), m.observed())));
    List<Unit> units = configured.units().stream().map(unit -> observed(spec, unit, seen)).toList();
    List<Candidate> nodes =
        IntStream.range(0, cib.nodes().size())
            .mapToObj(i -> {
              Candidate node = configured.nodes().get(i);
              return new Candidate(
                  node.name(), cib.nodes().get(i).availability(), node.attributes());
            })
            .toList();
    // The beats report no services; those that run everywhere count as healthy.
    List<PlacementConstraint> placementConstraints =
        configured.constraints().stream()
            .filter(w ->
                !(w instanceof PlacementConstraint.OnNode on
                    && on.origin() == PlacementConstraint.Origin.NOT_READY))
            .toList();
    return new PlacementProblem(cib.now(), configured.policy(), nodes, units, placementConstraints);
  }

  /** A service that runs everywhere has its clone's fail-counts, and is active on the owner. */
  private static Unit observed(ClusterSpec spec, Unit unit, Map<String, Member.Observed> seen) {
    List<String> owner =
        unit.members().stream()
            .flatMap(m -> seen.getOrDefault(plain(m.name()), m.observed()).activeOn().stream())
            .limit(1)
            .toList();
    List<Member> members = new ArrayList<>();
    for (Member m : unit.members()) {
      Member.Observed observed = seen.getOrDefault(plain(m.name()), m.observed());
      members.add(
          new Member(
              m.name(),
              m.settings(),
              runsEverywhere(spec, m.name())
                  ? new Member.Observed(owner, observed.failCounts(), List.of())
                  : observed));
    }
    return new Unit(unit.name(), unit.priority(), members, unit.isGroup());
  }

  static boolean runsEverywhere(ClusterSpec spec, String resource) {
    return spec.groupOf(resource)
        .flatMap(group -> group.resource(resource))
        .filter(r -> r instanceof Service s && s.runs() == Service.Runs.EVERYWHERE)
        .isPresent();
  }

  /** Returns where the primitives run; "-" means stopped. */
  static Map<String, String> place(PlacementProblem problem) {
    return Differential.nodes(Placement.place(problem));
  }

  /** Returns one beat per node, with the attributes that the spec has probes for. */
  private static Map<String, NodeReading> readings(ClusterSpec spec, PlacementProblem cib) {
    Map<String, NodeReading> readings = new TreeMap<>();
    for (Candidate node : cib.nodes()) {
      Map<String, String> measured = new TreeMap<>(node.attributes());
      measured.keySet().retainAll(spec.probes().stream().map(Probe::name).toList());
      Beat beat =
          Beat.builder(spec.cluster(), node.name(), "boot")
              .sequence(1)
              .sent(cib.now())
              .attributes(measured)
              .build();
      readings.put(node.name(), new NodeReading.Heard(beat, null));
    }
    return readings;
  }
}
