package dev.handoff.ui.report;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ClusterView;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of a handover report.
 *
 * @param location the cluster's location, for display
 * @param view the cluster at report time
 * @param excerpt the related journal entries
 * @param alerts the alerts that are reconstructed from those entries, without the cluster's state
 */
public record HandoverReport(
    String location,
    Handover handover,
    ClusterView view,
    IncidentExcerpt excerpt,
    List<Alert> alerts) {

  private static final int MAX_ENTRIES = 1_000;

  public HandoverReport {
    alerts = List.copyOf(alerts);
  }

  /**
   * Reads the data for the report of one handover from the cluster.
   *
   * @param group the name of a group or of one of its resources, or null for any group
   * @param epoch the handover's epoch, or null for the latest failover (or the latest handover, if
   *     there was no failover)
   * @throws ClusterClientException if the handover is not found, or the cluster cannot be read
   */
  public static HandoverReport of(
      ClusterClient client, @Nullable String group, @Nullable Long epoch)
      throws ClusterClientException {
    ClusterRecord record = client.record();
    ClusterSpec spec = record.spec();
    List<JournalEntry> journal = client.history(MAX_ENTRIES);
    String groupName = group == null ? null : resolveGroupName(spec, group);
    Handover handover =
        HandoverFinder.findLatest(HandoverFinder.findAll(journal), groupName, epoch)
            .orElseThrow(
                () -> new ClusterClientException(notFoundMessage(groupName, epoch, journal), true));
    IncidentExcerpt excerpt = IncidentExcerpt.of(handover, journal, spec);
    ClusterView view = client.status();
    return new HandoverReport(
        client.describeLocation(),
        handover,
        view,
        excerpt,
        excerpt.entries().stream()
            .flatMap(entry -> Alerts.forPastEntry(entry, record).stream())
            .toList());
  }

  private static String resolveGroupName(ClusterSpec spec, String groupOrResource)
      throws ClusterClientException {
    return spec.groupOf(groupOrResource)
        .orElseThrow(() -> ClusterClientException.ofUnknownGroup(spec, groupOrResource))
        .name();
  }

  private static String notFoundMessage(
      @Nullable String group, @Nullable Long epoch, List<JournalEntry> journal) {
    String what =
        Stream.of(
                "no handover" + (group == null ? "" : " of " + group),
                epoch == null ? "" : " with epoch " + epoch)
            .reduce("", String::concat);
    return journal.size() < MAX_ENTRIES
        ? "the journal has " + what
        : "the newest " + MAX_ENTRIES + " journal entries have " + what;
  }

  /** Returns the default file name. */
  public String fileName() {
    String name = "handoff-%s-%s-%d".formatted(view.cluster(), handover.group(), handover.epoch());
    return name.replaceAll("[^A-Za-z0-9_-]", "_") + ".html";
  }
}
