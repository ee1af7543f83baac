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
  private static final int MAX_REFUSED = 100;

  /**
   * The outbox limit for a topic that does not answer. Without it, undelivered alerts could make
   * the record too large to write, which would prevent failovers.
   */
  private static final int MAX_FAILED = 300;

  /** An unanswered call may take seconds of a function's minute, so further alerts are deferred. */
  private static final int MAX_UNANSWERED = 3;

  private final Ports ports;
  private final List<String> problems;
  private final Set<String> journaled = new HashSet<>();
  private final Set<String> delivered = new HashSet<>();
  private final Set<String> refused = new HashSet<>();

  /** Each entry gets one attempt. The next evaluation retries: this one has more urgent work. */
  private final Set<String> attempted = new HashSet<>();

  /** Calls of this evaluation that the topic did not answer. */
  private int unanswered;

  private @Nullable Snapshot seen;

  OutboxRelay(Ports ports, List<String> problems) {
    this.ports = ports;
    this.problems = problems;
  }

  /**
   * Returns the ids of the entries that this evaluation has delivered. Numbers alone may repeat if
   * the record is restored meanwhile.
   */
  Set<String> delivered() {
    return delivered;
  }

  /** Returns the ids of the entries whose alert the topic has refused in this evaluation. */
  Set<String> refused() {
    return refused;
  }

  /** Keeps the evaluation's latest snapshot. */
  void observe(Snapshot snapshot) {
    seen = snapshot;
  }

  /** Judges whether groups are served, by the latest snapshot. Requires {@link #observe}. */
  Serving serving(ClusterRecord record) {
    Snapshot latest = Objects.requireNonNull(seen);
    return new Serving(
        record, latest.evidence().readings(), latest.places(), latest.evidence().now());
  }

  /**
   * Appends the outbox to the journal, which ignores repeats. Returns whether the journal has every
   * entry.
   */
  boolean journal(ClusterRecord record) {
    List<JournalEntry> missing =
        record.outbox().stream()
            .filter(entry -> !entry.isRefused() && !journaled.contains(entry.id()))
            .toList();
    if (missing.isEmpty()) {
      return true;
    }
    if (missing.stream().allMatch(entry -> attempted.contains(entry.id()))) {
      return false;
    }
    try {
      ports.journal().append(missing);
    } catch (CloudUnavailableException e) {
      problems.add("journal: " + e.getMessage());
      missing.forEach(entry -> attempted.add(entry.id()));
      return false;
    }
    missing.forEach(entry -> journaled.add(entry.id()));
    return true;
  }

  /** Whether {@link #send} would send an alert. */
  boolean hasAlerts(ClusterRecord record) {
    return record.outbox().stream()
        .anyMatch(entry -> !attempted.contains(entry.id()) && isAlerted(entry, record));
  }

  /**
   * Sends the alerts of an outbox that is in the journal.
   *
   * @param inTime asked before each alert: false leaves it to a later evaluation
   */
  void send(ClusterRecord record, BooleanSupplier inTime) {
    int waiting = record.outbox().size();
    for (JournalEntry entry : record.outbox()) {
      if (attempted.add(entry.id()) && notified(record, entry, waiting, inTime)) {
        delivered.add(entry.id());
        waiting--;
      }
    }
  }

  private static boolean isAlerted(JournalEntry entry, ClusterRecord record) {
    return record.spec().topic() != null
        && Alerts.needsAlert(entry)
        && !Alerts.isSuperseded(entry, record.outbox());
  }

  private boolean notified(
      ClusterRecord record, JournalEntry entry, int waiting, BooleanSupplier inTime) {
    String topic = record.spec().topic();
    if (topic == null || !isAlerted(entry, record)) {
      return true;
    }
    if (unanswered >= MAX_UNANSWERED || !inTime.getAsBoolean()) {
      return waiting > MAX_FAILED;
    }
    Serving serving = serving(record);
    Alert alert =
        Alerts.of(entry, record, serving.all(), group -> serving.takeover(group).candidates())
            .orElseThrow();
    return switch (ports.notifier().send(topic, alert)) {
      case Delivery.Delivered _ -> true;
      case Delivery.Failed failed -> {
        unanswered++;
        problems.add("alert " + entry.id() + ": " + failed.detail());
        yield waiting > MAX_FAILED;
      }
      case Delivery.Refused refusal -> {
        refused.add(entry.id());
        problems.add("alert " + entry.id() + " refused: " + refusal.detail());
        // No evaluation retries once the cluster is removed.
        boolean last = record.deletion() != null && record.deletion().done();
        yield last || waiting > MAX_REFUSED;
      }
    };
  }
}
