package dev.handoff.ui.report;

import dev.handoff.controller.history.Interruptions;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/**
 * The availability of a cluster's groups in a period. The figures are computed from the {@link
 * Interruptions} alone, without a clock or I/O.
 *
 * @param groups the figures of each group, in the order of the spec
 */
public record AvailabilityReport(
    String cluster, Instant since, Instant until, List<GroupAvailability> groups) {

  public AvailabilityReport {
    groups = List.copyOf(groups);
  }

  /**
   * Returns the report for all groups of the live spec.
   *
   * @param entries the journal entries that {@link Interruptions} needs, back to the period's start
   * @param since the period's start
   * @param now the time of the record, which is the period's end
   */
  public static AvailabilityReport of(
      ClusterRecord record, List<JournalEntry> entries, Instant since, Instant now) {
    Interruptions interruptions = new Interruptions(record, entries, now);
    return new AvailabilityReport(
        record.spec().cluster(),
        since,
        now,
        record.spec().groups().stream()
            .map(group -> GroupAvailability.of(group.name(), interruptions, since, now))
            .toList());
  }

  /** Returns a copy without the other groups. */
  public AvailabilityReport withOnlyGroup(String name) {
    return new AvailabilityReport(
        cluster, since, until, groups.stream().filter(each -> each.group().equals(name)).toList());
  }

  /** Returns the default file name. */
  public String fileName() {
    String subject = groups.size() == 1 ? cluster + "-" + groups.getFirst().group() : cluster;
    return Html.toFileName(
        "handoff-%s-availability-%s"
            .formatted(subject, LocalDate.ofInstant(until, ZoneOffset.UTC)));
  }
}
