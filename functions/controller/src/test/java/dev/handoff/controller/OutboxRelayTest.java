package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Entries reach the journal before the notifier, and leave the outbox only after both. */
class OutboxRelayTest {

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  @Test
  void noAlertIsSentBeforeItIsJournaled() {
    int before = cluster.notifier.delivered().size();
    cluster.journal.outage("throttled");

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertEquals("node-b", cluster.owner());
    assertEquals(before, cluster.notifier.delivered().size());
  }

  @Test
  void entryStaysInTheOutboxUntilItIsJournaled() {
    cluster.journal.outage("throttled");

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertTrue(cluster.record().outbox().size() > 1, cluster.record().outbox().toString());
  }

  @Test
  void pendingAlertsAreSentOnceTheJournalAnswers() {
    int before = cluster.notifier.delivered().size();
    cluster.journal.outage("throttled");
    cluster.node("node-a").leave();
    cluster.evaluate();

    cluster.journal.outage(null);
    cluster.advance(3);
    cluster.schedule();

    assertEquals(before + 1, cluster.notifier.delivered().size());
    assertEquals(List.of(), cluster.record().outbox());
  }

  @Test
  void resolvingAlertReplacesAnUnsentOpeningAlert() {
    int before = cluster.notifier.delivered().size();
    cluster.journal.outage("throttled");
    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(2);
    assertEquals(Phase.Settled.class, cluster.phase().getClass());

    cluster.journal.outage(null);
    cluster.schedule();

    Alert only = cluster.notifier.delivered().get(before).alert();
    assertEquals(before + 1, cluster.notifier.delivered().size());
    assertEquals("owner-changed", only.attributes().get("event"));
    assertEquals(
        2, cluster.events(ClusterEvent.HandoverBegun.class).size(), "the journal has both");
  }

  @Test
  void returnOfAnUnreachableNodeIsAlertedEvenAfterAHold() {
    lose("node-b");
    cluster.schedule();
    cluster.node("node-a").die();
    cluster.schedule();
    cluster.schedule();
    int before = cluster.notifier.delivered().size();

    cluster.node("node-a").resume();
    cluster.node("node-b").resume();
    cluster.advance(8);

    List<String> news =
        cluster.notifier.delivered().stream()
            .skip(before)
            .map(message -> message.alert().attributes().get("event"))
            .toList();
    assertEquals(List.of("node-returned"), news);
  }

  @Test
  void aRefusedAlertIsLeftToTheScheduleAndJournaledOnlyOnce() {
    int before = cluster.notifier.delivered().size();
    cluster.notifier.drop(Objects.requireNonNull(cluster.spec.topic()));
    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(4);
    assertFalse(cluster.orders("node-b").busy());

    cluster.journal.outage("another append would keep the alert back");
    cluster.notifier.heal();
    cluster.schedule();

    assertEquals(before + 1, cluster.notifier.delivered().size());
  }

  private void lose(String node) {
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.node(node).die();
    cluster.schedule();
  }
}
