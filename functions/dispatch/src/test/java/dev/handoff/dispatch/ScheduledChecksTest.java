package dev.handoff.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.FaultyJournal;
import dev.handoff.controller.memory.FaultyNodeChannel;
import dev.handoff.controller.memory.MemoryFence;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.ObservationCache;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScheduledChecksTest {

  private static final NetworkFinding FINDING =
      NetworkFinding.fail(NetworkFinding.Check.STREAM, "nodes", "it is disabled", "enable it");

  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final VirtualTime time = new VirtualTime(Samples.NOON);
  private final EventLog log = new EventLog(lines::add, "request");
  private final Ports ports =
      Ports.withoutPools(
          new FaultyClusterStore(),
          new FaultyNodeChannel(),
          new FaultyAddresses(),
          new FaultyJournal(),
          new MemoryNotifier(),
          new MemoryFence(),
          time);

  @Test
  void theClustersOfALargeInstallationTakeTurns() {
    int size = 2 * ScheduledChecks.CLUSTERS_PER_RUN;
    for (int i = 0; i < size; i++) {
      apply("c" + i);
    }
    Set<String> tried = ConcurrentHashMap.newKeySet();
    ScheduledChecks.DryRun dryRun =
        record -> {
          tried.add(record.spec().cluster());
          return Optional.of(new ScheduledChecks.Findings(List.of(), List.of(), List.of()));
        };

    scheduleAtMinute(1000, dryRun);
    int first = tried.size();
    scheduleAtMinute(1001, dryRun);

    assertEquals(List.of(ScheduledChecks.CLUSTERS_PER_RUN, size), List.of(first, tried.size()));
  }

  @Test
  void aTrialWithoutAnAnswerKeepsTheLastResult() {
    apply("web");
    List<DeniedCall> denied = List.of(new DeniedCall("eip", "n2", "AssociateAddress"));
    scheduleAtMinute(
        1000, _ -> Optional.of(new ScheduledChecks.Findings(denied, List.of(), List.of())));

    scheduleAtMinute(1001, _ -> Optional.empty());

    assertEquals(denied, observations().deniedCalls());
  }

  @Test
  void aHealthyClusterIsInspectedEveryFiveMinutes() {
    assertEquals(List.of(0, 5, 10), minutesOfInspections(List.of()));
  }

  @Test
  void aClusterWithAFindingIsInspectedOnceEveryMinute() {
    assertEquals(IntStream.range(0, 12).boxed().toList(), minutesOfInspections(List.of(FINDING)));
  }

  /**
   * Returns when a cluster is inspected in twelve minutes, each with two runs as on Oracle Cloud.
   */
  private List<Integer> minutesOfInspections(List<NetworkFinding> findings) {
    apply("web");
    List<Integer> minutes = new CopyOnWriteArrayList<>();
    Dispatcher function =
        functionWith(
            _ -> {
              minutes.add((int) Duration.between(Samples.NOON, time.now()).toMinutes());
              return findings;
            },
            Duration.ofMinutes(1));
    for (int second = 0; second < 12 * 60; second += 60) {
      for (int offset : List.of(0, 20)) {
        time.jump(Samples.NOON.plusSeconds(second + offset));
        function.runScheduled(log);
      }
    }
    return minutes;
  }

  @Test
  void anInspectionThatHangsIsAbandonedAndChangesNothing() {
    apply("web");
    functionWith(_ -> List.of(FINDING), Duration.ofMinutes(1)).runScheduled(log);
    CountDownLatch never = new CountDownLatch(1);

    functionWith(
            _ -> {
              try {
                never.await();
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
              return List.of();
            },
            Duration.ofMillis(20))
        .runScheduled(log);

    assertEquals(1, observations().cloudFindings().size());
    assertTrue(lines.getLast().contains("no result within 20 ms"), lines::toString);
  }

  @Test
  void anInspectionThatThrowsDoesNotFailTheRun() {
    apply("web");

    String reply =
        functionWith(
                _ -> {
                  throw new IllegalStateException("an unexpected answer");
                },
                Duration.ofMinutes(1))
            .runScheduled(log);

    assertEquals("{\"evaluated\":1}", reply);
    assertEquals(List.of(), observations().cloudFindings());
    assertTrue(lines.getLast().contains("an unexpected answer"), lines::toString);
  }

  private Dispatcher functionWith(ScheduledChecks.Inspection inspection, Duration timeout) {
    var checks =
        new ScheduledChecks(ports.store(), ScheduledChecks.DryRun.NONE, inspection, timeout);
    return new Dispatcher(ports, _ -> List.of(), checks, Metrics.NONE);
  }

  private ObservationCache observations() {
    return ((ClusterStore.Reading.Found) ports.store().read("web")).record().observations();
  }

  private void apply(String cluster) {
    var apply = OperatorCommand.Apply.ofSpec(Samples.spec(cluster, 2));
    new Dispatcher(ports, _ -> List.of())
        .handleOperatorEvent(new OperatorEvent.Operation(cluster, "ann", apply), log);
  }

  private void scheduleAtMinute(int minute, ScheduledChecks.DryRun dryRun) {
    time.jump(Samples.NOON.plus(Duration.ofMinutes(minute)));
    new Dispatcher(
            ports,
            _ -> List.of(),
            new ScheduledChecks(ports.store(), dryRun, _ -> List.of()),
            Metrics.NONE)
        .runScheduled(log);
  }
}
