package dev.handoff.controller.evaluation;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore.Commit;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Performs the last steps of an evaluation: it delivers the outbox (the record's pending journal
 * entries and alerts), and removes a destroyed cluster.
 *
 * <p>Concurrent evaluations all see the same outbox. To avoid duplicate alerts, an evaluation first
 * commits a claim on the outbox. It then sends the alerts, and makes a second commit that removes
 * the sent entries and the claim. If the evaluation dies in between, the claim expires and another
 * evaluation sends the alerts, possibly for the second time.
 */
public final class OutboxFlush {

  /**
   * How long one evaluation's claim on the outbox prevents other evaluations from sending alerts.
   */
  public static final Duration CLAIM_DURATION = Duration.ofSeconds(20);

  /**
   * How long after claiming the outbox an evaluation may still start to send an alert. The rest of
   * the claim's duration is reserved for finishing the last call and releasing the claim.
   */
  private static final Duration SEND_WINDOW = CLAIM_DURATION.dividedBy(2);

  /**
   * The longest time that an alert is deferred because an address is still moving, or because
   * another evaluation is expected to send the alert.
   */
  private static final Duration MAX_ALERT_DELAY = Duration.ofSeconds(10);

  /**
   * The maximum number of retries of the commit that removes sent alerts from the outbox. The limit
   * is high, because giving up causes the alerts to be sent again.
   */
  private static final int MAX_RELEASE_CONFLICTS = 50;

  private final Ports ports;
  private final String cluster;
  private final OutboxRelay relay;
  private final OrderSender orderSender;
  private final List<String> problems;

  /** The time at which this evaluation claimed the outbox, or null if it holds no claim. */
  private @Nullable Instant ownClaimTime;

  /** Whether another writer committed the record during the last delivery of the outbox. */
  private boolean hadCommitConflict;

  OutboxFlush(
      Ports ports,
      String cluster,
      OutboxRelay relay,
      OrderSender orderSender,
      List<String> problems) {
    this.ports = ports;
    this.cluster = cluster;
    this.relay = relay;
    this.orderSender = orderSender;
    this.problems = problems;
  }

  /**
   * Handles a record that does not fit into the store. Delivers the outbox to make room, and then
   * puts the cluster on hold with an alert. If the record with the hold does not fit either, only
   * the returned outcome reports the problem.
   */
  Outcome handleRecordTooLarge(Reading.Found found, String detail) {
    problems.add(detail);
    Reading.Found stored = deliver(found);
    if (!(stored.record().hold() instanceof Hold.RecordTooLarge)
        && !stored.record().isRestoredFromBackup()) {
      Hold hold = new Hold.RecordTooLarge(detail);
      ClusterRecord next =
          stored
              .record()
              .withHold(hold)
              .withEvent(ports.time().now(), new ClusterEvent.Held(null, hold));
      if (!hadCommitConflict
          && ports.store().commit(cluster, stored.version(), next)
              instanceof Commit.Committed(long version)) {
        deliver(new Reading.Found(version, next));
      }
    }
    return new Outcome.TooLarge(detail);
  }

  /**
   * Ends the evaluation by delivering the outbox, and removes the record if the cluster is
   * destroyed. Alerts are sent last, because the next step of a handover is more urgent.
   */
  Outcome finish(ClusterRecord record, long version, Decision decision) {
    Reading.Found stored = deliver(new Reading.Found(version, record));
    ClusterRecord cleared = stored.record();
    // Remove a destroyed cluster's record only after the final orders are stored for every node.
    // Until then, a paused evaluation could resume and store outdated orders.
    if (cleared.isDestroyed()
        && cleared.outbox().isEmpty()
        && orderSender.allNodesHaveFinalOrders(cleared)) {
      return removeCluster(cleared, stored.version(), decision);
    }
    // Update the nodes' orders to show that the alerts were sent, because the nodes keep triggering
    // evaluations while alerts are pending. Skip the update after a commit conflict, because our
    // copy of the record is then outdated.
    if (!cleared.outbox().equals(record.outbox())
        && !hadCommitConflict
        && cleared.deletion() == null) {
      orderSender.sendUsingLastReadings(cleared, stored.version());
    }
    return buildOutcome(cleared, decision);
  }

  /**
   * Delivers the outbox and removes its entries, unless another evaluation is doing that.
   *
   * @return the newest record that is known to be stored
   */
  Reading.Found deliver(Reading.Found found) {
    Reading.Found stored = tryToDeliverOutbox(found);
    // If a commit conflict has left an overdue alert unsent, retry once with the newer record.
    // While the cloud API hangs, evaluations overlap and may all run into conflicts. Without this
    // retry, none of them would send the alert.
    if (hadCommitConflict
        && hasOverdueEntry(stored.record())
        && ports.store().read(cluster) instanceof Reading.Found newer
        && newer.version() > stored.version()
        && newer.record().incarnation().equals(stored.record().incarnation())) {
      stored = tryToDeliverOutbox(newer);
      hadCommitConflict = true;
    }
    return stored;
  }

  /**
   * Returns whether an entry has been in the outbox for at least {@link #MAX_ALERT_DELAY}, so that
   * its delivery may no longer be deferred.
   */
  boolean hasOverdueEntry(ClusterRecord record) {
    return record.outbox().stream()
        .anyMatch(entry ->
            Duration.between(entry.at(), ports.time().now()).abs().compareTo(MAX_ALERT_DELAY) >= 0);
  }

  private Reading.Found tryToDeliverOutbox(Reading.Found found) {
    hadCommitConflict = false;
    ClusterRecord record = found.record();
    if (!relay.appendOutboxToJournal(record) || isClaimedByOtherEvaluation(record)) {
      return found;
    }
    relay.retryRefusedAlertsIfDestroyed(record);
    long startNanos = ports.time().nanos();
    int sendable = relay.countSendableAlerts(record);
    Reading.Found claimed = sendable > 0 ? claimOutbox(found) : found;
    if (claimed == null) {
      return found;
    }
    relay.sendAlerts(
        record, sendable, () -> ports.time().nanos() - startNanos < SEND_WINDOW.toNanos());
    return removeDeliveredAndReleaseClaim(claimed);
  }

  /**
   * Returns whether another evaluation holds an unexpired claim on the outbox. A claim dated far in
   * the future is ignored, because it comes from a wrong clock and must not suppress alerts.
   */
  private boolean isClaimedByOtherEvaluation(ClusterRecord record) {
    Instant claimedAt = record.alerting().claimedAt();
    return claimedAt != null
        && !claimedAt.equals(ownClaimTime)
        && Duration.between(claimedAt, ports.time().now()).abs().compareTo(CLAIM_DURATION) < 0;
  }

  /**
   * Commits a claim on the outbox, so that no other evaluation sends the same alerts.
   *
   * @return the stored record, or null if the claim failed and this evaluation must not send alerts
   */
  private Reading.@Nullable Found claimOutbox(Reading.Found found) {
    Instant now = ports.time().now();
    ClusterRecord claimed = found.record().withOutboxClaimedAt(now);
    return switch (ports.store().commit(cluster, found.version(), claimed)) {
      case Commit.Committed(long version) -> {
        ownClaimTime = now;
        yield new Reading.Found(version, claimed);
      }
      // If the record is too large to store our lock on the outbox, send the alerts without the
      // lock. Only delivering the alerts frees space in the record.
      case Commit.TooLarge _ -> found;
      case Commit.Conflict _ -> {
        hadCommitConflict = true;
        yield null;
      }
      case Commit.Unknown unknown -> {
        problems.add("outbox not claimed: " + unknown.detail());
        yield null;
      }
    };
  }

  /**
   * Removes the delivered entries and the claim from the stored record, and returns the newest
   * known record. If the commit fails, a later evaluation delivers the entries again.
   */
  private Reading.Found removeDeliveredAndReleaseClaim(Reading.Found found) {
    Reading.Found stored = found;
    for (int attempt = 0; attempt <= MAX_RELEASE_CONFLICTS; attempt++) {
      ClusterRecord record = stored.record();
      ClusterRecord cleared =
          relay.recordProgress(
              isClaimedByOtherEvaluation(record) ? record : record.withOutboxClaimedAt(null));
      if (cleared.equals(record)) {
        return stored;
      }
      switch (ports.store().commit(cluster, stored.version(), cleared)) {
        case Commit.Committed(long version) -> {
          ownClaimTime = null;
          return new Reading.Found(version, cleared);
        }
        case Commit.TooLarge(String detail) -> {
          problems.add("outbox not cleared: " + detail);
          return stored;
        }
        case Commit.Unknown(String detail) -> {
          problems.add("outbox not cleared: " + detail);
          return stored;
        }
        case Commit.Conflict _ -> hadCommitConflict = true;
      }
      // Give up if the record cannot be read, or if its version has decreased. A lower version
      // means that the record was restored from a backup, and a commit would hide the restore.
      if (!(ports.store().read(cluster) instanceof Reading.Found newer)
          || newer.version() < stored.version()) {
        return stored;
      }
      stored = newer;
    }
    return stored;
  }

  private Outcome removeCluster(ClusterRecord record, long version, Decision decision) {
    // Remove the spec text before the record, because once the record is gone, no evaluation would
    // retry a failed removal of the text.
    try {
      ports.store().removeSpecText(cluster);
    } catch (CloudUnavailableException e) {
      problems.add("record not removed: " + e.getMessage());
      return buildOutcome(record, decision);
    }
    switch (ports.store().remove(cluster, version)) {
      case Commit.Committed _ -> {
        return new Outcome.Destroyed(cluster, Objects.requireNonNull(record.deletion()).policy());
      }
      case Commit.Conflict _ -> {}
      case Commit.TooLarge tooLarge -> problems.add("record not removed: " + tooLarge.detail());
      case Commit.Unknown unknown -> problems.add("record not removed: " + unknown.detail());
    }
    return buildOutcome(record, decision);
  }

  /** Returns the outcome of a completed evaluation, without delivering the outbox. */
  Outcome buildOutcome(ClusterRecord record, Decision decision) {
    return new Outcome.Evaluated(record, decision, problems, relay.servingStatus(record));
  }
}
