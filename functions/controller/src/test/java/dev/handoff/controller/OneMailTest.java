package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.OutboxFlush;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.port.Notifier;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Evaluations that overlap send each alert once. */
class OneMailTest {

  private static final int RACERS = 20;

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
  private final int before = cluster.notifier.delivered().size();

  @RepeatedTest(10)
  void twentyEvaluationsThatRaceSendEachAlertOnce() throws Exception {
    List<String> owed = owe(3);
    List<Trigger> triggers = List.of(Trigger.SCHEDULE, Trigger.BEAT, Trigger.OPERATOR);
    Phaser together = new Phaser(RACERS);
    List<Callable<Outcome>> racers =
        IntStream.range(0, RACERS)
            .<Callable<Outcome>>mapToObj(
                i -> () -> race(together, triggers.get(i % triggers.size())))
            .toList();

    try (ExecutorService functions = Executors.newFixedThreadPool(RACERS)) {
      for (Future<Outcome> outcome : functions.invokeAll(racers)) {
        outcome.get();
      }
    }
    cluster.schedule();

    assertEquals(owed, sent());
  }

  @Test
  void evaluationsThatBeginWhileAnAlertIsSentLeaveItAlone() {
    List<String> owed = owe(2);

    evaluateWhileSending(() -> {
      for (int i = 0; i < RACERS; i++) {
        cluster.clock.advance(Duration.ofMillis(10));
        cluster.evaluate(Trigger.SCHEDULE);
      }
    });
    cluster.schedule();

    assertEquals(owed, sent());
  }

  @Test
  void aSenderThatStallsBeyondItsClaimRepeatsOnlyTheAlertUnderWay() {
    List<String> owed = owe(3);

    evaluateWhileSending(() -> cluster.after(OutboxFlush.CLAIM_DURATION));

    assertEquals(List.of(owed.get(0), owed.get(1), owed.get(2), owed.get(0)), sent());
  }

  @Test
  void theAlertOfASenderThatDiedFollowsWhenItsClaimHasExpired() {
    List<String> owed = owe(1);
    Ports dying = Killing.atFirst(cluster.ports, "Notifier.send", Killing.Moment.BEFORE).ports();
    assertThrows(Killing.Killed.class, () -> new Evaluation(dying).run("cluster-1", Trigger.BEAT));

    cluster.advance((int) OutboxFlush.CLAIM_DURATION.dividedBy(cluster.spec.beat().interval()) + 3);

    assertEquals(owed, sent());
  }

  @Test
  void aClaimByAClockThatWasAheadDoesNotHoldAlertsBack() {
    List<String> owed = owe(1);
    store(record -> record.withOutboxClaimedAt(cluster.clock.now().plus(Duration.ofMinutes(10))));

    cluster.evaluate();

    assertEquals(owed, sent());
  }

  @Test
  void aRecordThatIsRestoredWhileAnAlertIsSentKeepsItsOldVersion() {
    owe(1);
    Reading.Found backup = (Reading.Found) cluster.store.read("cluster-1");

    evaluateWhileSending(() -> cluster.store.restore(backup));

    assertEquals(backup, cluster.store.read("cluster-1"));
  }

  /** Those that get as far as the journal have all read the same outbox before any sends. */
  private Outcome race(Phaser together, Trigger trigger) {
    Journal meeting =
        new Journal() {
          @Override
          public List<JournalEntry> append(List<JournalEntry> entries) {
            together.arriveAndAwaitAdvance();
            return cluster.journal.append(entries);
          }

          @Override
          public JournalPage read(String name, JournalQuery query) {
            return cluster.journal.read(name, query);
          }
        };
    try {
      return new Evaluation(cluster.ports.with(meeting)).run("cluster-1", trigger);
    } finally {
      together.arriveAndDeregister();
    }
  }

  private void evaluateWhileSending(Runnable meanwhile) {
    Notifier slow =
        (topic, alert) -> {
          meanwhile.run();
          return cluster.notifier.send(topic, alert);
        };
    Ports p = cluster.ports;
    new Evaluation(
            Ports.withoutPools(
                p.store(), p.channel(), p.addresses(), p.journal(), slow, p.fence(), p.time()))
        .run("cluster-1", Trigger.BEAT);
  }

  /** Commits events whose alerts are not sent yet, and returns their ids. */
  private List<String> owe(int alerts) {
    for (int i = 0; i < alerts; i++) {
      var event = new ClusterEvent.AddressMoveRefused("web", "203.0.113.10", "node-b", "no");
      store(record -> record.withEvent(cluster.clock.now(), event));
    }
    return cluster.record().outbox().stream().map(JournalEntry::id).toList();
  }

  private void store(UnaryOperator<ClusterRecord> change) {
    Reading.Found found = (Reading.Found) cluster.store.read("cluster-1");
    cluster.store.commit("cluster-1", found.version(), change.apply(found.record()));
  }

  private List<String> sent() {
    return cluster.notifier.delivered().stream().skip(before).map(m -> m.alert().id()).toList();
  }
}
