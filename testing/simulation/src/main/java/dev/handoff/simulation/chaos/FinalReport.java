package dev.handoff.simulation.chaos;

import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.RecordStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Shows the checkers what an availability report says at the end of a simulation. */
final class FinalReport {

  private FinalReport() {}

  static void read(Cloud cloud, String cluster) {
    if (!(cloud.records().row(cluster) instanceof RecordStore.Row(_, ClusterRecord record))) {
      return;
    }
    Instant now = Cloud.BEGINNING.plusNanos(cloud.queue().nowNanos());
    var report = new Interruptions(record, List.copyOf(cloud.journal(cluster)), now);
    for (GroupSpec group : record.spec().groups()) {
      List<Fact.ReportRead.Entry> entries =
          report.of(group.name()).stream().map(FinalReport::toEntry).toList();
      report
          .knownSince(group.name())
          .map(since -> new Fact.ReportRead(cluster, group.name(), nanosOf(since), entries))
          .ifPresent(cloud.history()::emit);
    }
  }

  private static Fact.ReportRead.Entry toEntry(Interruption time) {
    return new Fact.ReportRead.Entry(
        nanosOf(time.since()),
        time.until() == null ? Long.MAX_VALUE : nanosOf(time.until()),
        time.kind() == Interruption.Kind.UNKNOWN,
        "%s from %s to %s (%s)"
            .formatted(time.kind(), time.since(), time.until(), time.description()));
  }

  private static long nanosOf(Instant time) {
    return Duration.between(Cloud.BEGINNING, time).toNanos();
  }
}
