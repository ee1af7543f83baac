package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A controller that returns from an outage does not trust a beat only because it is new to it. */
class UnwatchedOwnerTest extends ScriptedCluster {

  @Test
  void anAddressIsNotReturnedToAnOwnerThatDiedDuringTheOutage() {
    start(
        """
        cluster: c
        nodes:
          a: {instance: i-1, interface: eni-1}
          b: {instance: i-2, interface: eni-2}
        groups:
          web:
            resources:
              ip: {type: elastic-ip, allocation: eipalloc-1}
              httpd: {type: systemd, unit: httpd}
        """);
    var outage = new Fault(FaultKind.STORE_DOWN, queue.nowNanos(), 0, 0, 0, 1, 0);
    history.emit(new Fact.FaultBegan("c", outage, outage.kind().phrase()));
    cloud.faults().begin(outage);
    pass(Duration.ofSeconds(20));
    machines.values().forEach(machine -> machine.powerOff("is off"));
    pass(Duration.ofMinutes(3));
    record().spec().addresses().forEach(address -> cloud.addresses().assign("c", address, "eni-2"));

    cloud.faults().end(outage);
    pass(Duration.ofMinutes(3));

    assertEquals(List.of(), events(ClusterEvent.DriftFound.class));
  }
}
