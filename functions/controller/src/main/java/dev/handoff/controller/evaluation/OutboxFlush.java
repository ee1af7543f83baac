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
 * The last steps of an evaluation: deliver the outbox, and remove a destroyed cluster.
 *
 * <p>Evaluations overlap, and all of them see the same outbox. So one claims it with a commit,
 * sends the alerts, and releases it with the commit that removes them. If it dies in between, the
 * claim expires and another evaluation sends them, possibly for the second time.
 */
public final class OutboxFlush {

  /** How long a claim keeps other evaluations from sending alerts. */
  public static final Duration CLAIM_DURATION = Duration.ofSeconds(20);

  /** No alert is begun later in a claim. The rest is for that call, and for the release. */
  private static final Duration SEND_WINDOW = CLAIM_DURATION.dividedBy(2);

  /** How long an alert may wait for an address to arrive, or for another evaluation to send it. */
  private static final Duration MAX_ALERT_DELAY = Duration.ofSeconds(10);

  /** A release that is given up repeats alerts, so it outlasts many racing evaluations. */
  private static final int MAX_RELEASE_CONFLICTS = 50;

  private final Ports ports;
  private final String cluster;
  private final OutboxRelay relay;
  private final OrderSender orderSender;
  private final List<String> problems;

  /** The claim that this evaluation has committed and not released; null: none. */
  private @Nullable Instant ownClaimTime;

  /** Whether another writer has committed during the last delivery. */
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
   * Handles a record that does not fit into the store. Delivers the outbox to make room, then puts
   * the cluster on hold with an alert. If even that does not fit, only the outcome reports it.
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

  /** Delivers the outbox. This comes last, because the next step of a handover is more urgent. */
  Outcome finish(ClusterRecord record, long version, Decision decision) {
    Reading.Found stored = deliver(new Reading.Found(version, record));
    ClusterRecord cleared = stored.record();
    // Until every node has its last orders, a paused function could still store older ones.
    if (cleared.isDestroyed()
        && cleared.outbox().isEmpty()
        && orderSender.allNodesHaveFinalOrders(cleared)) {
      return removeCluster(cleared, stored.version(), decision);
    }
    // The nodes can stop their reminders. After a conflict the next reminder says so.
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
    // Each evaluation waits for a cloud that hangs, and another one commits meanwhile. If each left
    // the outbox to that other one, nobody would ever send it.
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

  /** Whether an entry has waited for so long that nothing may delay it further. */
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
    long startNanos = ports.time().nanos();
    Reading.Found claimed = relay.hasAlertsToSend(record) ? claimOutbox(found) : found;
    if (claimed == null) {
      return found;
    }
    relay.sendAlerts(record, () -> ports.time().nanos() - startNanos < SEND_WINDOW.toNanos());
    return removeDeliveredAndReleaseClaim(claimed);
  }

  /**
   * Returns whether another evaluation is sending the alerts now. A claim from far in the future
   * was written by a wrong clock, and must not silence alerts.
   */
  private boolean isClaimedByOtherEvaluation(ClusterRecord record) {
    Instant claimedAt = record.alerting().claimedAt();
    return claimedAt != null
        && !claimedAt.equals(ownClaimTime)
        && Duration.between(claimedAt, ports.time().now()).abs().compareTo(CLAIM_DURATION) < 0;
  }

  /** Returns null if this evaluation may not send. The first one to commit delivers the outbox. */
  private Reading.@Nullable Found claimOutbox(Reading.Found found) {
    Instant now = ports.time().now();
    ClusterRecord claimed = found.record().withOutboxClaimedAt(now);
    return switch (ports.store().commit(cluster, found.version(), claimed)) {
      case Commit.Committed(long version) -> {
        ownClaimTime = now;
        yield new Reading.Found(version, claimed);
      }
      // The record has no room for a claim, and only a delivery makes room.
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

  /** Removes the delivered entries and the claim. An entry that stays is delivered again. */
  private Reading.Found removeDeliveredAndReleaseClaim(Reading.Found found) {
    Reading.Found stored = found;
    for (int attempt = 0; attempt <= MAX_RELEASE_CONFLICTS; attempt++) {
      ClusterRecord record = stored.record();
      ClusterRecord cleared =
          (isClaimedByOtherEvaluation(record) ? record : record.withOutboxClaimedAt(null))
              .withoutDelivered(relay.deliveredIds())
              .withRefusedEntries(relay.refusedIds());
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
      // The record was restored from a backup meanwhile. A commit would hide that it is behind.
      if (!(ports.store().read(cluster) instanceof Reading.Found newer)
          || newer.version() < stored.version()) {
        return stored;
      }
      stored = newer;
    }
    return stored;
  }

  private Outcome removeCluster(ClusterRecord record, long version, Decision decision) {
    // The text goes first: without the record, no later evaluation would come back for it.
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

  /** Returns the outcome without delivering anything. */
  Outcome buildOutcome(ClusterRecord record, Decision decision) {
    return new Outcome.Evaluated(record, decision, problems, relay.servingStatus(record));
  }
}
