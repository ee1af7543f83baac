package dev.handoff.controller.evaluation;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Notifier.Delivery;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the entries of the outbox to the journal and the notifier. An entry may leave the record
 * only after both have it. {@link OutboxFlush} decides which evaluation does this.
 */
final class OutboxRelay {

  /** The outbox limit for a topic that refuses alerts. Dropped entries remain in the journal. */
  private static final int MAX_OUTBOX_SIZE_IF_REFUSED = 100;

  /**
   * The outbox limit for a topic that does not answer. Without it, undelivered alerts could make
   * the record too large to write, which would prevent failovers.
   */
  private static final int MAX_OUTBOX_SIZE_IF_FAILED = 300;

  /** An unanswered call may take seconds of a function's minute, so further alerts are deferred. */
  private static final int MAX_UNANSWERED_CALLS = 3;

  private final Ports ports;
  private final List<String> problems;
  private final Set<String> journaledIds = new HashSet<>();
  private final Set<String> deliveredIds = new HashSet<>();
  private final Set<String> refusedIds = new HashSet<>();

  /** Each entry gets one attempt. The next evaluation retries: this one has more urgent work. */
  private final Set<String> attemptedIds = new HashSet<>();

  /** Calls of this evaluation that the topic did not answer. */
  private int unansweredCalls;

  private @Nullable Snapshot latestSnapshot;

  OutboxRelay(Ports ports, List<String> problems) {
    this.ports = ports;
    this.problems = problems;
  }

  /**
   * Returns the ids of the entries that this evaluation has delivered. Numbers alone may repeat if
   * the record is restored meanwhile.
   */
  Set<String> deliveredIds() {
    return deliveredIds;
  }

  /** Returns the ids of the entries whose alert the topic has refused in this evaluation. */
  Set<String> refusedIds() {
    return refusedIds;
  }

  /** Keeps the evaluation's latest snapshot. */
  void setLatestSnapshot(Snapshot snapshot) {
    latestSnapshot = snapshot;
  }

  /**
   * Judges whether groups are served, by the latest snapshot. Requires {@link #setLatestSnapshot}.
   */
  Serving servingStatus(ClusterRecord record) {
    Snapshot latest = Objects.requireNonNull(latestSnapshot);
    return new Serving(
        record, latest.evidence().readings(), latest.places(), latest.evidence().now());
  }

  /**
   * Appends the outbox to the journal, which ignores repeats. Returns whether the journal has every
   * entry.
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

  /** Whether {@link #sendAlerts} would send an alert. */
  boolean hasAlertsToSend(ClusterRecord record) {
    return record.outbox().stream()
        .anyMatch(entry -> !attemptedIds.contains(entry.id()) && requiresAlert(entry, record));
  }

  /**
   * Sends the alerts of an outbox that is in the journal.
   *
   * @param hasTimeLeft asked before each alert: false leaves it to a later evaluation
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

  private boolean trySendAlert(
      ClusterRecord record, JournalEntry entry, int outboxSize, BooleanSupplier hasTimeLeft) {
    String topic = record.spec().topic();
    if (topic == null || !requiresAlert(entry, record)) {
      return true;
    }
    if (unansweredCalls >= MAX_UNANSWERED_CALLS || !hasTimeLeft.getAsBoolean()) {
      return outboxSize > MAX_OUTBOX_SIZE_IF_FAILED;
    }
    Serving serving = servingStatus(record);
    Alert alert =
        Alerts.of(
                entry,
                record,
                serving.statusByGroup(),
                group -> serving.takeover(group).candidates())
            .orElseThrow();
    return switch (ports.notifier().send(topic, alert)) {
      case Delivery.Delivered _ -> true;
      case Delivery.Failed failed -> {
        unansweredCalls++;
        problems.add("alert " + entry.id() + ": " + failed.detail());
        yield outboxSize > MAX_OUTBOX_SIZE_IF_FAILED;
      }
      case Delivery.Refused refusal -> {
        refusedIds.add(entry.id());
        problems.add("alert " + entry.id() + " refused: " + refusal.detail());
        // No evaluation retries once the cluster is removed.
        boolean isLastAttempt = record.deletion() != null && record.deletion().done();
        yield isLastAttempt || outboxSize > MAX_OUTBOX_SIZE_IF_REFUSED;
      }
    };
  }
}
