package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An owner that serves is stopped only once the cloud has answered, and before its address moves.
 */
class ServingOwnerTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          migration-threshold: 1
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd}
      """;

  /** Where the address was at each stop of httpd on a. */
  private final List<Place> addressAtStop = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.StopBegun(_, String node, _) && node.equals("a")) {
      var spec = record().spec();
      addressAtStop.add(cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow()));
    }
  }

  @Test
  void theCloudIsAskedRightAfterMaintenance() {
    start(SPEC);
    maintenance(true);
    pass(Duration.ofMinutes(1));
    operate(new OperatorCommand.Ban("web", "a", null, true));
    loseTheCloud();

    maintenance(false);

    assertStoppedOnlyOnceTheCloudIsBack();
  }

  private void loseTheCloud() {
    cloud.faults().begin(new Fault(FaultKind.CLOUD_DOWN, queue.nowNanos(), 0, 0, 0, 1, 0));
  }

  private void assertStoppedOnlyOnceTheCloudIsBack() {
    pass(Duration.ofSeconds(30));
    assertEquals(List.of(), addressAtStop);
    cloud.faults().clear();
    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(new Place.AtNode("a")), addressAtStop);
  }

  @Test
  void theCloudIsAskedWhenAnOwnerAtItsThresholdServesAgain() {
    start(SPEC);
    operate(TestRecords.standby("b"));
    begin("a", FaultKind.SERVICE_CRASH);
    pass(Duration.ofSeconds(1));
    while (!isServed()) {
      pass(Duration.ofMillis(100));
    }
    pass(Duration.ofSeconds(3));
    addressAtStop.clear();
    loseTheCloud();

    operate(new OperatorCommand.Online("b"));
    pass(Duration.ofSeconds(30));

    assertEquals(List.of(), addressAtStop);
  }
}
