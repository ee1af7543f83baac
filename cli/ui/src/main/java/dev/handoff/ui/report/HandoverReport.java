package dev.handoff.ui.report;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.JournalSearch;
import dev.handoff.ui.status.ClusterView;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data of a handover report.
 *
 * @param location the cluster's location, for display
 * @param outage the outage during which the handover took place, or null if none is recorded
 * @param view the cluster at report time
 * @param excerpt the related journal entries
 * @param alerts the alerts that are reconstructed from those entries, without the cluster's state
 */
public record HandoverReport(
    String location,
    Handover handover,
    @Nullable Interruption outage,
    ClusterView view,
    IncidentExcerpt excerpt,
    List<Alert> alerts) {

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
    String groupName = group == null ? null : resolveGroupName(spec, group);
    // A move is the answer only if no failover matches, unless the epoch leaves no choice.
    boolean isUnique = epoch != null && (groupName != null || spec.groups().size() == 1);
    JournalSearch search = new JournalSearch(client, null);
    search.readUntil(
        Integer.MAX_VALUE,
        entries ->
            findHandover(entries, groupName, epoch)
                .filter(found -> isUnique || found.isFailover())
                .isPresent());
    Handover handover =
        findHandover(search.entries(), groupName, epoch)
            .orElseThrow(() -> new ClusterClientException(notFoundMessage(groupName, epoch), true));
    ClusterView view = client.status();
    Interruption outage = findOutage(handover, record, search.entries(), view.at());
    search.readBackTo(IncidentExcerpt.earliestStart(handover, outage));
    IncidentExcerpt excerpt = IncidentExcerpt.of(handover, outage, search.entries(), spec);
    return new HandoverReport(
        client.describeLocation(),
        handover,
        outage,
        view,
        excerpt,
        excerpt.entries().stream()
            .flatMap(entry -> Alerts.forPastEntry(entry, record).stream())
            .toList());
  }

  private static Optional<Handover> findHandover(
      List<JournalEntry> entries, @Nullable String group, @Nullable Long epoch) {
    return HandoverFinder.findLatest(HandoverFinder.findAll(entries), group, epoch);
  }

  /**
   * Returns the last outage that overlaps a handover, or null if there is none.
   *
   * @param entries all journal entries since the handover began
   */
  private static @Nullable Interruption findOutage(
      Handover handover, ClusterRecord record, List<JournalEntry> entries, Instant now) {
    Instant ended = Objects.requireNonNullElse(handover.ended(), Instant.MAX);
    return new Interruptions(record, entries, now)
        .of(handover.group()).reversed().stream()
            .filter(each -> each.kind() != Interruption.Kind.UNKNOWN)
            .filter(each -> each.since().isBefore(ended))
            .filter(each -> each.until() == null || each.until().isAfter(handover.begun()))
            .findFirst()
            .orElse(null);
  }

  /** Returns whether the handover's times run from a fault, and not from a request. */
  boolean followsFault() {
    return handover.isFailover()
        || (outage != null && outage.kind() == Interruption.Kind.UNPLANNED);
  }

  private static String resolveGroupName(ClusterSpec spec, String groupOrResource)
      throws ClusterClientException {
    return spec.groupOf(groupOrResource)
        .orElseThrow(() -> ClusterClientException.ofUnknownGroup(spec, groupOrResource))
        .name();
  }

  private static String notFoundMessage(@Nullable String group, @Nullable Long epoch) {
    return "the journal has no handover"
        + (group == null ? "" : " of " + group)
        + (epoch == null ? "" : " with epoch " + epoch);
  }

  /** Returns the default file name. */
  public String fileName() {
    return Html.toFileName(
        "handoff-%s-%s-%d".formatted(view.cluster(), handover.group(), handover.epoch()));
  }
}
