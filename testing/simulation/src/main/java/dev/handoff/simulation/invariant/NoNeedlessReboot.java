package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.util.List;

/** Guarantee 14: self-fencing reboots only a node on which an exclusive service may be running. */
final class NoNeedlessReboot implements Invariant {

  @Override
  public String name() {
    return "no-needless-reboot";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    if (fact instanceof Fact.MachineLogged logged
        && logged.message().startsWith("reboots by itself")) {
      List<String> everywhere =
          truth.spec().groups().stream()
              .map(GroupSpec::services)
              .flatMap(List::stream)
              .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
              .map(Service::name)
              .toList();
      if (everywhere.containsAll(truth.node(logged.node()).notSeenDown())) {
        violations.report(
            logged.node() + " reboots, although it knows that nothing exclusive runs");
      }
    }
  }
}
