package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Fencing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Work that the nodes' reminders resume. No schedule runs here. */
class InterruptedWorkTest {

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  @Test
  void ordersAreBusyDuringAHandover() {
    cluster.node("node-a").leave();

    cluster.evaluate();

    assertTrue(cluster.orders("node-b").busy());
  }

  @Test
  void theEvaluationThatSendsTheLastAlertEndsTheReminders() {
    cluster.node("node-a").leave();
    cluster.evaluate();

    cluster.advance(1);

    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertFalse(cluster.orders("node-b").busy());
  }

  @Test
  void anAlertThatFailedIsSentWithinSeconds() {
    cluster.notifier.failNext(MemoryNotifier.Fault.FAIL, MemoryNotifier.Fault.FAIL);
    cluster.node("node-a").fail("web", "httpd", false);

    cluster.advance(20);

    assertEquals(List.of(), cluster.record().outbox());
  }

  @Test
  void anEvaluationReturnsInsteadOfWaitingLongForTheCloud() {
    cluster.addresses.outage("no answer");
    cluster.node("node-a").leave();
    Instant begun = cluster.clock.now();

    cluster.evaluate();

    assertFalse(cluster.clock.now().isAfter(begun.plusSeconds(2)));
  }

  @Test
  void anAcceptedCallIsNotRepeatedWhileItsEffectCannotBeRead() {
    int before = cluster.addresses.calls().size();
    cluster.addresses.throttleReads(true);
    cluster.node("node-a").leave();
    cluster.evaluate();

    cluster.advance(40);
    cluster.addresses.throttleReads(false);
    cluster.advance(5);

    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertEquals(before + 1, cluster.addresses.calls().size());
  }

  @Test
  void aCommandWhoseReplyWasLostIsCarriedOut() {
    cluster.store.failNext(FaultyClusterStore.Fault.REPLY_LOST);

    cluster.operate(TestRecords.move("web", "node-b", null));

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void aPowerOffThatIsRefusedInChangingWordsIsAlertedOnce() {
    TestCluster fencing = TestCluster.serving(Specs.twoNodes().fence(Fencing.STOP).spec());
    fencing.node("node-a").die();
    fencing.advance(5);
    fencing.node("node-b").reportMissed(fencing.node("node-a"), Duration.ofSeconds(5));

    for (int request = 0; request < 10; request++) {
      fencing.fence.refuse("node-a", "not permitted, request " + request);
      fencing.advance(2);
    }

    assertEquals(1, fencing.events(ClusterEvent.Held.class).size());
  }
}
