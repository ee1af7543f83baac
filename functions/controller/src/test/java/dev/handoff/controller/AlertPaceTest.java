package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster sends at most five alerts a second, critical ones first. */
class AlertPaceTest {

  private static final Warning DOWN = Warning.of(WarningKind.GROUP_DOWN, "web", null, null, "");
  private static final ClusterEvent PAGE = new ClusterEvent.WarningRaised(DOWN, Duration.ZERO);
  private static final ClusterEvent ALL_CLEAR =
      new ClusterEvent.WarningCleared(DOWN, null, null, null);
  private static final ClusterEvent MAIL =
      new ClusterEvent.ResourceKilled("httpd", "node-b", "it was slow", false);

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
  private final int before = cluster.notifier.delivered().size();

  @BeforeEach
  void letTheAlertOfTheFirstStartAge() {
    cluster.advance(1);
  }

  @Test
  void theLimitHoldsAcrossEvaluations() {
    owe(12, MAIL);

    cluster.evaluate();
    cluster.clock.advance(Duration.ofMillis(999));
    cluster.evaluate();

    assertEquals(5, sent().size());
  }

  @Test
  void theNodesTriggerEvaluationsForTheRest() {
    List<String> owed = owe(12, MAIL);

    cluster.evaluate();
    cluster.advance(8);

    assertEquals(owed, sent());
  }

  @Test
  void anEvaluationForAHeartbeatDoesNotPause() {
    owe(12, PAGE);
    Instant start = cluster.clock.now();

    cluster.evaluate();

    assertEquals(start, cluster.clock.now());
  }

  @Test
  void aScheduledEvaluationSendsTheRestItself() {
    List<String> owed = owe(12, MAIL);
    Instant start = cluster.clock.now();

    cluster.evaluate(Trigger.SCHEDULE);

    assertEquals(owed, sent());
    assertEquals(start.plusSeconds(2), cluster.clock.now());
  }

  @Test
  void noCriticalAlertIsLeftIfNoNodeCanTriggerAnotherEvaluation() {
    cluster.node("node-b").leave();
    cluster.node("node-a").leave();
    owe(12, PAGE);

    cluster.evaluate();

    assertEquals(12, cluster.pages().size());
  }

  @Test
  void noCriticalAlertIsDroppedFromAnOverfullOutbox() {
    owe(320, PAGE);

    cluster.evaluate();

    assertEquals(315, cluster.record().outbox().size());
  }

  @Test
  void aCriticalAlertOvertakesTheOthers() {
    owe(12, MAIL);
    String page = owe(1, PAGE).getLast();

    cluster.evaluate();

    assertEquals(page, sent().getFirst());
  }

  @Test
  void pagesAndAllClearsOfOneGroupKeepTheirOrder() {
    List<String> owed = cluster.owe(List.of(PAGE, ALL_CLEAR, PAGE, ALL_CLEAR));

    cluster.evaluate();

    assertEquals(owed, sent());
  }

  @Test
  void deferredEntriesAreNotJournaledAgain() {
    List<String> owed = owe(7, MAIL);
    cluster.evaluate();

    cluster.journal.outage("another append would keep the alerts back");
    cluster.advance(4);

    assertEquals(owed, sent());
  }

  @Test
  void destroyingAClusterWaitsForItsLastAlerts() {
    owe(12, MAIL);

    cluster.operate(new OperatorCommand.Destroy(new DeletionPolicy.Keep()));

    assertInstanceOf(Reading.Absent.class, cluster.store.read("cluster-1"));
  }

  private List<String> owe(int times, ClusterEvent event) {
    return cluster.owe(Collections.nCopies(times, event));
  }

  private List<String> sent() {
    return cluster.notifier.delivered().stream().skip(before).map(m -> m.alert().id()).toList();
  }
}
