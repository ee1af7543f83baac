package dev.handoff.controller.evaluation;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Notifier.Delivery;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.text.PlainText;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of the record's outbox to the journal, and sends their alerts. An entry is
 * removed from the outbox only after both steps. {@link OutboxFlush} decides which evaluation
 * delivers the outbox.
 */
final class OutboxRelay {

  /**
   * The number of outbox entries above which an alert is dropped if the notification topic refuses
   * it. Dropped entries remain in the journal.
   */
  private static final int MAX_OUTBOX_SIZE_IF_REFUSED = 100;

  /**
   * The number of outbox entries above which an alert is dropped if the notification topic does not
   * answer. Without this limit, undelivered alerts could make the record too large to write, which
   * would prevent failovers.
   */
  private static final int MAX_OUTBOX_SIZE_IF_FAILED = 300;

  /**
   * The number of unanswered calls to the notification topic after which an evaluation defers its
   * remaining alerts. Each such call may take seconds, and the function may run for only a minute.
   */
  private static final int MAX_UNANSWERED_CALLS = 3;

  private final Ports ports;
  private final List<String> problems;
  private final Set<String> journaledIds = new HashSet<>();
  private final Set<String> deliveredIds = new HashSet<>();
  private final Set<String> refusedIds = new HashSet<>();

  /**
   * The ids of the entries that this evaluation has tried to deliver. Each entry gets only one
   * attempt per evaluation, so that retries do not delay more urgent work.
   */
  private final Set<String> attemptedIds = new HashSet<>();

  /** The number of calls to the notification topic that got no answer in this evaluation. */
  private int unansweredCalls;

  private @Nullable Snapshot latestSnapshot;

  OutboxRelay(Ports ports, List<String> problems) {
    this.ports = ports;
    this.problems = problems;
  }

  /**
   * Returns the ids of the entries that this evaluation has delivered. Entry numbers would be
   * ambiguous, because they can repeat after the record is restored from a backup.
   */
  Set<String> deliveredIds() {
    return deliveredIds;
  }

  /** Returns the ids of the entries whose alert the topic has refused in this evaluation. */
  Set<String> refusedIds() {
    return refusedIds;
  }

  /**
   * Saves the evaluation's latest snapshot, from which alerts describe the state of the cluster.
   */
  void setLatestSnapshot(Snapshot snapshot) {
    latestSnapshot = snapshot;
  }

  /**
   * Returns a view of which groups are serving clients, based on the latest snapshot. {@link
   * #setLatestSnapshot} must have been called first.
   */
  Serving servingStatus(ClusterRecord record) {
    Snapshot latest = Objects.requireNonNull(latestSnapshot);
    return new Serving(
        record, latest.evidence().readings(), latest.places(), latest.evidence().now());
  }

  /**
   * Appends the outbox to the journal, which ignores duplicates. Returns whether the journal has
   * every entry.
   */
  boolean appendOutboxToJournal(ClusterRecord record) {
    List<JournalEntry> missing =
        record.outbox().stream()
            .filter(entry -> !entry.isRefused() && !journaledIds.contains(entry.id()))
            .toList();
    if (missing.isEmpty()) {
      return true;
    }
    if (missing.stream().allMatch(entry -> attemptedIds.contains(entry.id()))) {
      return false;
    }
    try {
      ports.journal().append(missing);
    } catch (CloudUnavailableException e) {
      problems.add("journal: " + e.getMessage());
      missing.forEach(entry -> attemptedIds.add(entry.id()));
      return false;
    }
    missing.forEach(entry -> journaledIds.add(entry.id()));
    return true;
  }

  /** Returns whether the outbox has an alert that this evaluation has not tried to send yet. */
  boolean hasAlertsToSend(ClusterRecord record) {
    return record.outbox().stream()
        .anyMatch(entry -> !attemptedIds.contains(entry.id()) && requiresAlert(entry, record));
  }

  /**
   * Sends the alerts for the entries of the outbox, which must already be in the journal.
   *
   * @param hasTimeLeft checked before each alert. If it returns false, the alert is left to a later
   *     evaluation
   */
  void sendAlerts(ClusterRecord record, BooleanSupplier hasTimeLeft) {
    int outboxSize = record.outbox().size();
    for (JournalEntry entry : record.outbox()) {
      if (attemptedIds.add(entry.id()) && trySendAlert(record, entry, outboxSize, hasTimeLeft)) {
        deliveredIds.add(entry.id());
        outboxSize--;
      }
    }
  }

  private static boolean requiresAlert(JournalEntry entry, ClusterRecord record) {
    return record.spec().topic() != null
        && Alerts.needsAlert(entry)
        && !Alerts.isSuperseded(entry, record.outbox());
  }

  /**
   * Sends an entry's alert if it needs one, and returns whether the entry may be removed from the
   * outbox.
   */
  private boolean trySendAlert(
      ClusterRecord record, JournalEntry entry, int outboxSize, BooleanSupplier hasTimeLeft) {
    String topic = record.spec().topic();
    if (topic == null || !requiresAlert(entry, record)) {
      return true;
    }
    if (unansweredCalls >= MAX_UNANSWERED_CALLS || !hasTimeLeft.getAsBoolean()) {
      return outboxSize > MAX_OUTBOX_SIZE_IF_FAILED;
    }
    return switch (ports.notifier().send(topic, buildAlert(record, entry))) {
      case Delivery.Delivered _ -> true;
      case Delivery.Failed failed -> {
        unansweredCalls++;
        problems.add("alert " + entry.id() + ": " + failed.detail());
        yield outboxSize > MAX_OUTBOX_SIZE_IF_FAILED;
      }
      case Delivery.Refused refusal -> {
        refusedIds.add(entry.id());
        problems.add("alert " + entry.id() + " refused: " + refusal.detail());
        // Drop a refused alert if the cluster is destroyed, because no evaluation will retry the
        // alert after the record is removed.
        boolean isLastAttempt = record.deletion() != null && record.deletion().done();
        yield isLastAttempt || outboxSize > MAX_OUTBOX_SIZE_IF_REFUSED;
      }
    };
  }

  /**
   * Returns an entry's alert, in a simpler form if the full one cannot be built. An entry stays in
   * the outbox until it is sent, so an exception here would block all later alerts.
   */
  private Alert buildAlert(ClusterRecord record, JournalEntry entry) {
    try {
      Serving serving = servingStatus(record);
      return Alerts.of(entry, record, serving.statusByGroup(), serving::takeover).orElseThrow();
    } catch (RuntimeException e) {
      String place =
          Arrays.stream(e.getStackTrace())
              .filter(frame -> frame.getClassName().startsWith("dev.handoff."))
              .map(frame -> " at " + frame)
              .findFirst()
              .orElse("");
      String error = PlainText.line(e.toString(), Beat.MAX_LENGTH) + place;
      problems.add("alert " + entry.id() + " is incomplete: " + error);
      return Alerts.simplified(entry, error);
    }
  }
}
