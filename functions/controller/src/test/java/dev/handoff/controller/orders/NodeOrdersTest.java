package dev.handoff.controller.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.Order;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The orders for a group that is assigned to the first boot of n1. */
class NodeOrdersTest {

  private static final Phase SETTLED = new Phase.Settled();

  @Test
  void ownerIsOrderedToServe() {
    assertEquals(Role.ACTIVE, reported("n1", "boot-1", SETTLED));
  }

  @Test
  void otherNodesAreOrderedToBeBackups() {
    assertEquals(Role.BACKUP, reported("n2", "boot-1", SETTLED));
  }

  @Test
  void aGroupWithoutAHandoverIsLeftAsItIs() {
    assertEquals(Role.LEAVE, order(Samples.spec("c", 2), "n1", "boot-1", Assignment.NONE).role());
  }

  @Test
  void anUnmanagedGroupIsLeftAsItIs() {
    assertEquals(
        Role.LEAVE, reported(Samples.spec("c", 2).withoutManagement(), "n2", "boot-1", SETTLED));
  }

  @Test
  void rebootedOwnerIsOrderedToBeABackup() {
    assertEquals(Role.BACKUP, reported("n1", "boot-2", SETTLED));
  }

  @Test
  void aNewOwnerWaitsUntilTheOldOneHasStopped() {
    assertEquals(
        Role.BACKUP,
        reported("n1", "boot-1", new Phase.Releasing(handover(failed()), Samples.NOON)));
  }

  @Test
  void aNewOwnerWaitsForItsAddresses() {
    assertEquals(
        Role.BACKUP,
        reported("n1", "boot-1", Phase.Moving.awaitingCall(handover(failed()), null, false)));
  }

  @Test
  void ownerKeepsServingWhileADriftedAddressMovesBack() {
    assertEquals(
        Role.ACTIVE,
        reported(
            "n1", "boot-1", Phase.Moving.awaitingCall(handover(new Cause.Drift()), null, true)));
  }

  @Test
  void startOrderKeepsAServiceDownThatAwaitsAProbe() {
    Assignment awaiting = owned(SETTLED).withAwaitingInspection(List.of("httpd"));

    assertEquals(List.of("httpd"), order(Samples.spec("c", 2), "n1", "boot-1", awaiting).stopped());
  }

  private static Cause failed() {
    return new Cause.NodeUnreachable("n2");
  }

  private static Phase.Handover handover(Cause cause) {
    return Phase.Handover.start("n2", cause, Samples.NOON, Duration.ZERO);
  }

  private static Role reported(String node, String boot, Phase phase) {
    return reported(Samples.spec("c", 2), node, boot, phase);
  }

  private static Role reported(ClusterSpec spec, String node, String boot, Phase phase) {
    return order(spec, node, boot, owned(phase)).role();
  }

  private static Assignment owned(Phase phase) {
    return TestRecords.assignment(3, "n1", "boot-1", phase, null, List.of(), null);
  }

  private static Order order(ClusterSpec spec, String node, String boot, Assignment front) {
    ClusterRecord record =
        TestRecords.cluster(
            spec, Map.of(), Map.of("front", front), List.of(), false, null, null, 1, List.of());
    return NodeOrders.of(record, 9, node, boot, "plan").orders().getFirst();
  }
}
