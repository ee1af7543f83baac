package dev.handoff.controller;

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
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the outbox to the journal and the notifier, at least once. An entry leaves the record
 * only after both have it.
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
  private final Set<String> delivered = new HashSet<>();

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

  void deliver(ClusterRecord record) {
    List<JournalEntry> pending =
        record.outbox().stream().filter(entry -> attempted.add(entry.id())).toList();
    if (pending.isEmpty()) {
      return;
    }
    try {
      ports.journal().append(pending);
    } catch (CloudUnavailableException e) {
      problems.add("journal: " + e.getMessage());
      return;
    }
    int waiting = record.outbox().size();
    for (JournalEntry entry : pending) {
      if (notified(record, entry, waiting)) {
        delivered.add(entry.id());
        waiting--;
      }
    }
  }

  private boolean notified(ClusterRecord record, JournalEntry entry, int waiting) {
    String topic = record.spec().topic();
    Optional<Alert> alert =
        !Alerts.needsAlert(entry) || Alerts.isSuperseded(entry, record.outbox())
            ? Optional.empty()
            : Alerts.of(entry, record, serving(record).all());
    if (topic == null || alert.isEmpty()) {
      return true;
    }
    if (unanswered >= MAX_UNANSWERED) {
      return waiting > MAX_FAILED;
    }
    return switch (ports.notifier().send(topic, alert.get())) {
      case Delivery.Delivered _ -> true;
      case Delivery.Failed failed -> {
        unanswered++;
        problems.add("alert " + entry.id() + ": " + failed.detail());
        yield waiting > MAX_FAILED;
      }
      case Delivery.Refused refused -> {
        problems.add("alert " + entry.id() + " refused: " + refused.detail());
        // No evaluation retries once the cluster is removed.
        boolean last = record.deletion() != null && record.deletion().done();
        yield last || waiting > MAX_REFUSED;
      }
    };
  }
}
