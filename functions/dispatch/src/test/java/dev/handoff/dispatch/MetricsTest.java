package dev.handoff.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.FaultyJournal;
import dev.handoff.controller.memory.FaultyNodeChannel;
import dev.handoff.controller.memory.MemoryFence;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.ClusterStore.Commit;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.dispatch.ClusterMetrics.Move;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.OwnerChanged;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The metrics of an invocation. */
class MetricsTest {

  private static final Duration DETECT = Duration.ofMillis(2_010);
  private static final Duration MOVE = Duration.ofMillis(18);

  private final FaultyClusterStore store = new FaultyClusterStore();
  private final FaultyJournal journal = new FaultyJournal();
  private final VirtualTime time = new VirtualTime(Samples.NOON);
  private final EventLog log = new EventLog(_ -> {}, "request-1");
  private final List<ClusterMetrics> reported = new ArrayList<>();
  private final Ports ports =
      Ports.withoutPools(
          store,
          new FaultyNodeChannel(),
          new FaultyAddresses(),
          journal,
          new MemoryNotifier(),
          new MemoryFence(),
          time);
  private final Dispatcher dispatcher = new Dispatcher(ports, _ -> List.of(), reported::add);

  @Test
  void eachEvaluatedClusterIsReported() {
    apply("one");
    apply("two");
    reported.clear();

    dispatcher.runScheduled(log);

    assertEquals(
        List.of(
            new ClusterMetrics("one", 1, 0, 0, 0, 1, List.of()),
            new ClusterMetrics("two", 1, 0, 0, 0, 1, List.of())),
        reported);
  }

  @ParameterizedTest
  @CsvSource({
    "serving, SCHEDULE, 0, 0",
    "failover, SCHEDULE, 0, 1",
    "stopped-everywhere, SCHEDULE, 1, 1",
    "stopped-everywhere, BEAT, 0, 0"
  })
  void aScheduledRunCountsPagedAndUnprotectedGroups(
      String scene, Trigger trigger, int paged, int unprotected) {
    SimulatedCluster cluster = SimulatedCluster.after(scene);
    cluster.passAMinute();

    new Dispatcher(cluster.ports(), _ -> List.of(), reported::add)
        .evaluate(Set.of(cluster.spec().cluster()), trigger, log);

    assertEquals(paged, reported.getFirst().pagedGroups());
    assertEquals(unprotected, reported.getFirst().unprotectedGroups());
  }

  @Test
  void clusterThatCouldNotBeEvaluatedIsNotReported() {
    store.poison("bad", "no record");

    assertThrows(EvaluationsFailedException.class, () -> dispatcher.runScheduled(log));

    assertEquals(List.of(), reported);
  }

  @Test
  void unreachableNodesAreCounted() {
    apply("one");
    ClusterRecord record = ((Reading.Found) store.read("one")).record();
    long version = ((Reading.Found) store.read("one")).version();
    ClusterRecord unreachable =
        record.withNodes(Map.of("n1", record.node("n1").withPresence(Presence.UNREACHABLE)));
    assertTrue(store.commit("one", version, unreachable) instanceof Commit.Committed);
    reported.clear();

    dispatcher.evaluate(Set.of("one"), Trigger.BEAT, log);

    assertEquals(1, reported.getFirst().unreachableNodes());
  }

  @Test
  void aCommitThatCameTooLateIsAConflict() {
    apply("one");
    MetricsCollector tally = new MetricsCollector();
    ClusterStore watched = tally.instrument(ports).store();
    ClusterRecord record = ((Reading.Found) store.read("one")).record();

    watched.commit("one", 1, record);
    watched.remove("one", 1);
    tally.publishTo(reported::add);

    assertEquals(new ClusterMetrics("one", 0, 2, 0, 0, 0, List.of()), reported.getLast());
  }

  @Test
  void failoverIsAMoveWithADetectionTime() {
    MetricsCollector tally = new MetricsCollector();

    tally.instrument(ports).journal().append(List.of(moved(1, new Cause.NodeUnreachable("n1"))));
    tally.publishTo(reported::add);

    assertEquals(
        List.of(new ClusterMetrics("one", 0, 0, 0, 0, 0, List.of(new Move(DETECT, MOVE)))),
        reported);
  }

  @Test
  void manualMoveHasNoDetectionTime() {
    MetricsCollector tally = new MetricsCollector();

    tally
        .instrument(ports)
        .journal()
        .append(List.of(moved(1, new Cause.Operator("move web n2", null, null, null))));
    tally.publishTo(reported::add);

    assertEquals(List.of(new Move(null, MOVE)), reported.getFirst().moves());
  }

  @Test
  void unfinishedHandoverDoesNotCountAsAMove() {
    MetricsCollector tally = new MetricsCollector();

    tally.instrument(ports).journal().append(List.of(Samples.entry("one", 3)));
    tally.publishTo(reported::add);

    assertEquals(List.of(), reported);
  }

  /** This happens every minute while the topic refuses its alert. */
  @Test
  void aMoveThatIsAppendedAgainCountsOnce() {
    JournalEntry moved = moved(1, new Cause.NodeUnreachable("n1"));
    new MetricsCollector().instrument(ports).journal().append(List.of(moved));
    MetricsCollector minuteLater = new MetricsCollector();

    minuteLater.instrument(ports).journal().append(List.of(moved));
    minuteLater.publishTo(reported::add);

    assertEquals(List.of(), reported);
  }

  /** It is appended again, and would count twice. */
  @Test
  void anEntryThatDidNotReachTheJournalDoesNotCount() {
    MetricsCollector tally = new MetricsCollector();
    journal.outage("scripted");
    Journal watched = tally.instrument(ports).journal();

    assertThrows(
        CloudUnavailableException.class,
        () -> watched.append(List.of(moved(1, new Cause.NodeUnreachable("n1")))));
    tally.publishTo(reported::add);

    assertEquals(List.of(), reported);
  }

  private static JournalEntry moved(long number, Cause cause) {
    return JournalEntry.withoutIncident(
        "one",
        number,
        Samples.NOON,
        new OwnerChanged(
            "front",
            "n1",
            "n2",
            3,
            cause,
            List.of("eip"),
            DETECT,
            MOVE,
            Duration.ofSeconds(1),
            null));
  }

  private void apply(String cluster) {
    OperatorCommand command = OperatorCommand.Apply.ofSpec(Samples.spec(cluster, 2));
    dispatcher.handleOperatorEvent(new OperatorEvent.Operation(cluster, "ann", command), log);
  }
}
