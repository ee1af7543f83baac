package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Orders;
import dev.handoff.events.Stamp;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The record is lost or restored from a backup, after the group has moved to node-b. */
class RestoreTest {
  private static final SelfFencing SELF_FENCING =
      new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP);

  private final TestCluster cluster =
      TestCluster.serving(Specs.twoNodes().selfFencing(SELF_FENCING).spec());
  private final Reading.Found backup = found();

  RestoreTest() {
    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(6);
  }

  @Test
  void aRestoredRecordChangesNoOrdersAndMovesNoAddress() {
    Orders before = cluster.orders("node-b");
    int calls = cluster.addresses.calls().size();

    restore(backup);
    cluster.schedule();
    cluster.schedule();

    assertEquals(before, cluster.orders("node-b"));
    assertEquals(calls, cluster.addresses.calls().size());
  }

  @Test
  void oneAlertSaysToApplyTheSpec() {
    int mails = cluster.notifier.delivered().size();

    restore(backup);
    cluster.schedule();
    cluster.schedule();

    assertEquals(mails + 1, cluster.notifier.delivered().size());
    String subject = cluster.notifier.delivered().getLast().alert().subject();
    assertTrue(subject.contains("apply your spec"), subject);
  }

  @Test
  void aCommitWhileNoOrdersCanBeReadDoesNotHideTheRestore() {
    Orders before = cluster.orders("node-b");
    cluster.channel.outage("throttled");
    // Like any commit after a restore, this one gives the old record a version above the orders'.
    cluster.store.commit(cluster.spec.cluster(), found().version(), backup.record());
    cluster.schedule();
    cluster.channel.outage(null);

    cluster.schedule();

    assertTrue(cluster.record().isRestoredFromBackup());
    assertEquals(before, cluster.orders("node-b"));
  }

  @Test
  void aLaterSpecInTheOrdersShowsARestoreWithTheSameEpochs() {
    Reading.Found beforeEdit = found();
    cluster.apply(cluster.spec.withSelfFencing(SelfFencing.IGNORE));
    cluster.advance(3);

    cluster.store.commit(cluster.spec.cluster(), found().version(), beforeEdit.record());
    cluster.schedule();

    assertTrue(cluster.record().isRestoredFromBackup());
  }

  @Test
  void aCommandDoesNotHideTheRestore() {
    restore(backup);

    Reply reply = cluster.operate(TestRecords.standby("node-b"));

    assertTrue(assertInstanceOf(Reply.Refused.class, reply).why().contains("apply your spec"));
    assertTrue(cluster.record().isRestoredFromBackup());
  }

  @Test
  void applyingTheSpecAfterARestoreAdoptsWhatRuns() {
    restore(backup);

    cluster.apply(cluster.spec);

    assertNodeBIsAdopted();
  }

  @Test
  void aMonitorThatWasProvenBeforeTheBackupIsStillEnforced() {
    restoreWhileMonitorsFail();

    cluster.apply(NeverPassedTest.proxies(80).spec());

    assertEquals(List.of(), cluster.record().unproven().open());
  }

  @Test
  void aMonitorThatIsNewerThanTheBackupMustProveItself() {
    restoreWhileMonitorsFail();

    cluster.apply(NeverPassedTest.proxies(8008).spec());

    assertTrue(cluster.record().unproven().findEntry("httpd").isPresent());
  }

  private void restoreWhileMonitorsFail() {
    cluster.apply(NeverPassedTest.proxies(80).spec());
    cluster.advance(8);
    restore(found());
    cluster.schedule();
    assertTrue(cluster.record().isRestoredFromBackup());
    cluster.actors.values().forEach(NeverPassedTest::neverPasses);
  }

  @Test
  void applyingTheSpecAfterALossAdoptsWhatRuns() {
    lose();

    cluster.apply(cluster.spec);

    assertNodeBIsAdopted();
  }

  @Test
  void aBackupOfTheClustersFormerRecordIsBehindToo() {
    lose();
    cluster.apply(cluster.spec);
    cluster.advance(8);

    restore(backup);
    cluster.schedule();

    assertTrue(cluster.record().isRestoredFromBackup());
    assertFalse(cluster.node("node-a").isActive("web"));
  }

  @Test
  void aNewRecordStartsNothingWhileANodeStillFollowsTheFormerOne() {
    cluster.node("node-b").standsBy("web");
    lose();

    cluster.apply(cluster.spec);
    cluster.schedule();

    assertTrue(cluster.group().isNew(), cluster.group()::toString);
  }

  @Test
  void aNewRecordDoesNotTakeAnUnreachableNodeForStopped() {
    cluster.node("node-b").standsBy("web");
    cluster.advance(1);
    lose();
    cluster.node("node-b").die();

    cluster.apply(cluster.spec);
    for (int minute = 0; minute < 4; minute++) {
      cluster.schedule();
    }

    assertEquals(new Hold.StopFailed("node-b"), cluster.group().hold());
    assertFalse(cluster.node("node-a").isActive("web"));
  }

  @Test
  void aSpecWithoutTheOwnerIsRefusedAfterARestore() {
    restore(backup);

    assertSpecWithoutNodeBIsRefused();
  }

  @Test
  void aSpecWithoutTheOwnerIsRefusedAfterARestoreInMaintenance() {
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.advance(2);
    restore(backup);

    assertSpecWithoutNodeBIsRefused();
  }

  private void assertSpecWithoutNodeBIsRefused() {
    Reply reply =
        cluster.apply(
            cluster
                .spec
                .withConstraints(List.of())
                .withNodesAndGroups(cluster.spec.nodes().subList(0, 1), cluster.spec.groups()));

    assertTrue(assertInstanceOf(Reply.Refused.class, reply).why().startsWith("node-b may run"));
  }

  @Test
  void ordersOfAFormerRecordOnANewMachineAreNoSignOfARestore() {
    NodeSpec old = cluster.spec.nodes().getFirst();
    cluster.node(old.name()).leave();
    cluster.evaluate();
    NodeSpec replaced =
        NodeSpec.declared(
            old.name(), "i-0000000000000abcd", old.networkInterface(), old.attributes());
    cluster.apply(
        cluster.spec.withNodesAndGroups(
            List.of(replaced, cluster.spec.nodes().getLast()), cluster.spec.groups()));
    Orders last = Orders.forDestroyedCluster(cluster.spec.cluster(), new Stamp("former", 1));
    cluster.channel.send(cluster.spec, replaced, last, cluster.orders(old.name()).stamp());

    cluster.evaluate();

    assertFalse(cluster.record().isRestoredFromBackup());
  }

  private void assertNodeBIsAdopted() {
    for (int beat = 0; beat < 8; beat++) {
      cluster.advance(1);
      assertTrue(cluster.node("node-b").isActive("web"), "after heartbeat " + beat);
      assertFalse(cluster.node("node-a").isActive("web"), "after heartbeat " + beat);
    }
    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  private Reading.Found found() {
    return (Reading.Found) cluster.store.read(cluster.spec.cluster());
  }

  private void lose() {
    cluster.store.remove(cluster.spec.cluster(), found().version());
  }

  /** Versions in memory never go back, so the orders are put ahead of the record instead. */
  private void restore(Reading.Found old) {
    cluster.store.commit(cluster.spec.cluster(), found().version(), old.record());
    NodeSpec node = cluster.spec.nodes().getFirst();
    Orders ahead = cluster.orders(node.name()).withRevision(found().version() + 1);
    cluster.channel.send(cluster.spec, node, ahead, ahead.stamp());
  }
}
