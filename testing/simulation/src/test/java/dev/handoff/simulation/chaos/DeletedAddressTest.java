package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Someone has deleted an address of a group, and then the owner dies. */
class DeletedAddressTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
        c: {instance: i-3, interface: eni-3}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            route: {type: route, destination: 192.168.9.0/24, tables: [rtb-1]}
            httpd: {type: systemd, unit: httpd}
      """;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theServiceStartsOnTheFirstBackupOnceTheOtherAddressHasArrived(boolean showsMovesLate) {
    start(SPEC);
    delete("route");
    if (showsMovesLate) {
      disturbCloud(FaultKind.CLOUD_STALE, 1);
    }

    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(showsMovesLate ? 60 : 30));

    assertTrue(isServed());
    assertEquals("b", record().group("web").owner());
    assertEquals(List.of(), events(ClusterEvent.AddressMoveRefused.class));
  }

  @Test
  void theDeletedAddressStillPages() {
    start(SPEC);
    functions.watch("c", machines);
    delete("route");

    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofMinutes(5));

    assertTrue(
        criticalWarnings().stream()
            .map(Warning::kind)
            .anyMatch(WarningKind.ADDRESS_UNREADABLE::equals));
  }

  @Test
  void noFailoverIsCalledCompleteIfNoAddressHasArrived() {
    start(SPEC);
    delete("ip");
    delete("route");

    begin("a", FaultKind.NODE_CRASH);

    assertEquals(List.of(), running("httpd"));
  }

  private void delete(String name) {
    record()
        .spec()
        .addresses()
        .filter(address -> address.name().equals(name))
        .forEach(cloud.addresses()::delete);
  }
}
