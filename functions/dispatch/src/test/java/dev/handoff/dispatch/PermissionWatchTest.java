package dev.handoff.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class PermissionWatchTest {

  private final VirtualTime time = new VirtualTime(Samples.NOON);
  private final EventLog log = new EventLog(_ -> {}, "request");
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
    int size = 2 * PermissionWatch.CLUSTERS_PER_RUN;
    for (int i = 0; i < size; i++) {
      apply("c" + i);
    }
    Set<String> tried = ConcurrentHashMap.newKeySet();
    PermissionWatch.DryRun dryRun =
        record -> {
          tried.add(record.spec().cluster());
          return Optional.of(new PermissionWatch.Findings(List.of(), List.of(), List.of()));
        };

    scheduleAtMinute(1000, dryRun);
    int first = tried.size();
    scheduleAtMinute(1001, dryRun);

    assertEquals(List.of(PermissionWatch.CLUSTERS_PER_RUN, size), List.of(first, tried.size()));
  }

  @Test
  void aTrialWithoutAnAnswerKeepsTheLastResult() {
    apply("web");
    List<DeniedCall> denied = List.of(new DeniedCall("eip", "n2", "AssociateAddress"));
    scheduleAtMinute(
        1000, _ -> Optional.of(new PermissionWatch.Findings(denied, List.of(), List.of())));

    scheduleAtMinute(1001, _ -> Optional.empty());

    var found = (ClusterStore.Reading.Found) ports.store().read("web");
    assertEquals(denied, found.record().observations().deniedCalls());
  }

  private void apply(String cluster) {
    var apply = OperatorCommand.Apply.ofSpec(Samples.spec(cluster, 2));
    new Dispatcher(ports, _ -> List.of())
        .handleOperatorEvent(new OperatorEvent.Operation(cluster, "ann", apply), log);
  }

  private void scheduleAtMinute(int minute, PermissionWatch.DryRun dryRun) {
    time.jump(Samples.NOON.plus(Duration.ofMinutes(minute)));
    new Dispatcher(ports, _ -> List.of(), dryRun, Metrics.NONE).runScheduled(log);
  }
}
