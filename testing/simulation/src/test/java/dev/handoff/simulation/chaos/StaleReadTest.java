package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cloud shows each change late, and a move is cancelled just after its call. */
class StaleReadTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 1s, timeout: 12s}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: ADDRESS
            httpd: {type: process, command: [/bin/httpd]}
      constraints:
        - {type: location, group: web, node: a, score: 100}
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: elastic-ip, allocation: eipalloc-1}",
        "{type: route, destination: 10.9.0.0/16, tables: [rtb-1, rtb-2]}"
      })
  void moveBackIsReportedOnlyWhenTheAddressIsBack(String address) {
    start(SPEC.replace("ADDRESS", address));
    cloud.faults().begin(new Fault(FaultKind.CLOUD_STALE, 0, 0, 0, 0, 1, 0));
    functions.operate("c", TestRecords.move("web", "b", null), _ -> {});
    passUntil(() -> place().equals(new Place.AtNode("b")));

    functions.operate("c", TestRecords.standby("b"), _ -> {});
    passUntil(() -> events(ClusterEvent.OwnerChanged.class).size() == 2);
    pass(Duration.ofSeconds(5)); // An accepted call may take so long.

    assertEquals(new Place.AtNode("a"), place());
    assertEquals(List.of(), events(ClusterEvent.DriftFound.class));
  }

  private Place place() {
    ClusterSpec spec = record().spec();
    return cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow());
  }

  private void passUntil(BooleanSupplier condition) {
    for (int step = 0; !condition.getAsBoolean(); step++) {
      assertTrue(step < 3_000, "not within five minutes");
      pass(Duration.ofMillis(100));
    }
  }
}
