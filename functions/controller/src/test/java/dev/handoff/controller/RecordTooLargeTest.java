package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.Service;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An oversized record puts the cluster on hold with an alert, until it fits again. */
class RecordTooLargeTest {

  /** Characters that are enough for the hold, and not for a handover. */
  static final int ROOM = 700;

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  private void fill() {
    cluster.store.limit(Json.write(cluster.record()).length() + ROOM);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.node("node-a").fail("web", "httpd", true);
  }

  @Test
  void holdIsAlertedOnce() {
    fill();
    cluster.advance(1);

    assertInstanceOf(Outcome.TooLarge.class, cluster.evaluate());
    assertInstanceOf(Outcome.TooLarge.class, cluster.evaluate(Trigger.SCHEDULE));
    assertInstanceOf(Hold.RecordTooLarge.class, cluster.record().hold());
    List<String> subjects =
        cluster.notifier.delivered().stream()
            .map(MemoryNotifier.Message::alert)
            .map(alert -> alert.subject())
            .filter(subject -> subject.contains("too large"))
            .toList();
    assertEquals(
        List.of("cluster-1: 203.0.113.10 is DOWN; the cluster record is too large"), subjects);
    assertEquals(List.of(), cluster.record().outbox());
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void clusterResumesOnceTheRecordFits() {
    fill();
    cluster.advance(1);
    cluster.store.limit(Integer.MAX_VALUE);
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
    assertEquals(1, cluster.events(ClusterEvent.HoldEnded.class).size());
  }

  @Test
  void holdThatDoesNotFitIsReportedInTheOutcome() {
    cluster.store.limit(Json.write(cluster.record()).length() - 1);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(1);

    assertInstanceOf(Outcome.TooLarge.class, cluster.evaluate());
  }

  @Test
  void anOperatorIsRefusedWithTheReason() {
    cluster.store.limit(Json.write(cluster.record()).length());

    Operator.Reply reply = cluster.operate(TestRecords.standby("node-a"));

    assertTrue(assertInstanceOf(Operator.Reply.Refused.class, reply).why().contains("characters"));
  }

  @Test
  void aSpecThatLeavesNoRoomIsRefused() {
    Service[] services =
        IntStream.range(0, 2_000)
            .mapToObj(i -> Specs.service("service-" + i, Service.Runs.ACTIVE))
            .toArray(Service[]::new);

    Operator.Reply reply = cluster.apply(Specs.twoNodes().resources(services).spec());

    String why = assertInstanceOf(Operator.Reply.Refused.class, reply).why();
    assertTrue(why.contains("split the cluster"), why);
  }

  @Test
  void aTopicThatNeverAnswersDoesNotFillTheRecord() {
    failing(2_000);
    for (int i = 0; i < 40; i++) {
      owe(10);
      cluster.evaluate();
    }

    assertEquals(300, cluster.record().outbox().size());
  }

  @Test
  void aLargeRecordKeepsFewerUnansweredAlerts() {
    failing(2_000);
    var event = new ClusterEvent.AddressMoveRefused("web", "eipalloc-1", "node-b", "x".repeat(900));
    cluster.owe(Collections.nCopies(250, event));

    cluster.evaluate();

    assertEquals(100, cluster.record().outbox().size());
  }

  @Test
  void aTopicThatDoesNotAnswerIsNotAskedForEveryAlert() {
    failing(3);
    owe(5);
    int before = cluster.notifier.delivered().size();

    cluster.evaluate();
    assertEquals(before, cluster.notifier.delivered().size());
    cluster.evaluate();
    assertEquals(before + 5, cluster.notifier.delivered().size());
  }

  @Test
  void theReportsOfANodeDoNotFillTheRecord() {
    floodTheOutboxFrom("node-b");

    int waiting = cluster.record().outbox().size();
    assertTrue(waiting < 60, waiting + " entries wait");
  }

  @Test
  void aFailureCountsAlthoughItsNodeHasTooManyReportsWaiting() {
    floodTheOutboxFrom("node-b");

    assertEquals(1, cluster.record().node("node-b").failures("httpd").count());
  }

  @Test
  void theFloodOfOneNodeDoesNotHideTheFailureOfAnother() {
    floodTheOutboxFrom("node-b");

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(1);

    assertTrue(
        cluster.record().outbox().stream()
            .anyMatch(entry ->
                entry.details() instanceof ClusterEvent.ResourceFailed failed
                    && failed.node().equals("node-a")));
  }

  /** The node's counter rises a hundred times while nothing is delivered, and ends at one. */
  private void floodTheOutboxFrom(String node) {
    cluster.journal.outage("throttled");
    for (int i = 0; i < 200; i++) {
      cluster
          .node(node)
          .reports(ResourceReport.basic("httpd", ResourceReport.State.STOPPED, i % 2, null));
      cluster.advance(1);
    }
  }

  private void failing(int times) {
    cluster.notifier.failNext(
        Collections.nCopies(times, MemoryNotifier.Fault.FAIL).toArray(MemoryNotifier.Fault[]::new));
  }

  /** Commits events whose alerts are not sent yet. */
  private void owe(int alerts) {
    ClusterRecord record = cluster.record();
    for (int i = 0; i < alerts; i++) {
      record =
          record.withEvent(
              TestCluster.NOON,
              new ClusterEvent.AddressMoveRefused("web", "eipalloc-1", "node-b", "no"));
    }
    long version = ((Reading.Found) cluster.store.read("cluster-1")).version();
    cluster.store.commit("cluster-1", version, record);
  }
}
