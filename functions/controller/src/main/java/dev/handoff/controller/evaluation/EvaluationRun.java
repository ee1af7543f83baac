package dev.handoff.controller.evaluation;

import dev.handoff.controller.Controller;
import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.orders.NodeOrders;
import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.ClusterStore.Commit;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.warning.Warnings;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rounds of one evaluation. Each reads, decides, commits and acts. Another round follows if the
 * last one made progress, or if something is worth waiting for.
 */
public final class EvaluationRun {

  /**
   * Time limit of an evaluation, pauses included. It is extended by one beat timeout when no peer
   * watches a suspect node, because this evaluation must then confirm the silence itself. One that
   * makes progress also gets the time of the longest attempt.
   */
  static final Duration TIME_BUDGET = Duration.ofSeconds(20);

  /** A longer wait is left to the event that ends it, or to the schedule. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /**
   * The sum of pauses after which an evaluation leaves a handover to the nodes' reminders, if a
   * beat has triggered it. The stream holds back later beats meanwhile, also those of other
   * clusters.
   */
  private static final Duration MAX_TOTAL_PAUSE = Duration.ofSeconds(2);

  /** The longest single pause of such an evaluation. */
  private static final Duration MAX_SINGLE_PAUSE = Duration.ofSeconds(1);

  /** A slow topic would prolong a shorter pause too much, so no alert is sent before one. */
  private static final Duration MIN_WAIT_TO_SEND_ALERTS = Duration.ofSeconds(2);

  /** After an answer of the cloud that has taken longer, the beats are read again. */
  private static final Duration SLOW_LOOKUP_THRESHOLD = Duration.ofSeconds(1);

  /** Each round may ask a slow cloud, and lose against another evaluation meanwhile. */
  private static final Duration MAX_TIME_FOR_CONFLICTS = Duration.ofMinutes(1);

  /** A handover takes about five rounds. Many more indicate a decision loop. */
  private static final int MAX_ROUNDS = 100;

  private final Ports ports;
  private final String cluster;
  private final Trigger trigger;
  private final OutboxRelay relay;
  private final OrderSender orderSender;
  private final OutboxFlush outboxFlush;
  private final long startNanos;

  private final Map<String, NodeReading> firstReadings = new HashMap<>();
  private final CloudCalls cloud;
  private final List<String> problems;
  private final @Nullable Set<String> listedInstances;

  /** When the first read ended. Silence is measured from then to the start of the latest read. */
  private long firstReadEndNanos;

  /** The record at the first read. */
  private @Nullable ClusterRecord firstRecord;

  private boolean hasNewBeat;
  private long lastReadStartNanos;
  private long knownVersion;

  private Duration totalPause = Duration.ZERO;
  private int conflicts;
  private int rounds;

  /**
   * Prepares the rounds.
   *
   * @param startNanos when the evaluation began, in monotonic nanoseconds
   * @param problems receives what went wrong
   * @param listedInstances as in {@link Snapshot#poolInstances}
   */
  public EvaluationRun(
      Ports ports,
      PlanCache plans,
      String cluster,
      Trigger trigger,
      long startNanos,
      List<String> problems,
      @Nullable Set<String> listedInstances) {
    this.problems = problems;
    this.listedInstances = listedInstances;
    this.ports = ports;
    this.cluster = cluster;
    this.trigger = trigger;
    this.relay = new OutboxRelay(ports, problems);
    this.orderSender = new OrderSender(ports, plans, problems);
    this.outboxFlush = new OutboxFlush(ports, cluster, relay, orderSender, problems);
    this.cloud = new CloudCalls(ports, trigger, problems);
    this.startNanos = startNanos;
  }

  /** Runs one round. Returns null if another round must follow. */
  public @Nullable Outcome runRound(Reading.Found found) {
    ClusterRecord record = found.record();
    if (found.version() != knownVersion) {
      cloud.forgetAddressLocations(); // After another writer's commit the locations are outdated.
    }
    Map<String, NodeReading> readings = readBeats(record);
    long lookupStartNanos = ports.time().nanos();
    boolean locatedAll = cloud.locateAddresses(record, readings);
    // The cloud takes eight seconds to answer. Beats of that age would make healthy nodes suspects.
    if (ports.time().nanos() - lookupStartNanos > SLOW_LOOKUP_THRESHOLD.toNanos()) {
      readings = readBeats(record);
    }
    boolean ordersAreAhead =
        !record.isRestoredFromBackup()
            && NodeOrders.areNewerThanRecord(record, found.version(), readings);
    if (ordersAreAhead && !isLatestRecordVersion(found.version())) {
      cloud.resetAddressLookups();
      return handleCommitConflict(); // Another evaluation has committed since this one read the
      // record.
    }
    Decision decision =
        computeDecision(
            ordersAreAhead
                ? putRestoredRecordOnHold(record)
                : record.withPublicIps(cloud.publicIps()),
            readings);
    if (decision.awaitsOnlyDryRuns()) {
      // Nothing is committed, so the move still finds its cause, such as a ban that has expired.
      // The beats are read again, because the cloud may take seconds to answer.
      cloud.dryRunSwitchovers(decision.next(), decision.dryRuns());
      knownVersion = found.version();
      return null;
    }
    ClusterRecord next = decision.next().withoutDelivered(relay.deliveredIds());
    if (rounds == MAX_ROUNDS - 1 && decision.makesProgress()) {
      next =
          Warnings.raiseDecisionLoopWarning(next, decision.steps().toString(), ports.time().now());
    }

    long version = found.version();
    boolean changed = !next.equals(record);
    boolean needsCommit =
        changed && (trigger == Trigger.SCHEDULE || !next.equalsIgnoringBeats(record));
    if (needsCommit) {
      if (locatedAll && !decision.steps().isEmpty()) {
        next = next.withAddressesCheckedAt(ports.time().now());
      }
      next =
          next.withControllerVersion(EvaluationRun.class.getPackage().getImplementationVersion());
      switch (ports.store().commit(cluster, version, next)) {
        case Commit.Committed committed -> version = committed.version();
        case Commit.Conflict _ -> {
          cloud.resetAddressLookups();
          return handleCommitConflict();
        }
        case Commit.TooLarge tooLarge -> {
          return outboxFlush.handleRecordTooLarge(found, tooLarge.detail());
        }
        case Commit.Unknown unknown -> {
          return new Outcome.Unavailable(unknown.detail());
        }
      }
    }
    knownVersion = version;
    ClusterRecord current = needsCommit ? next : record;
    orderSender.send(current, version, readings);
    // The cloud hangs, so the next calls will take half a minute. A page does not wait for them.
    if (decision.makesProgress() && Warnings.hasUnsentGroupDownAlert(current)) {
      outboxFlush.deliver(new Reading.Found(version, current));
    }
    cloud.executeDecision(record, current, decision);
    if (waitForNextRoundIfNeeded(current, version, decision)) {
      return null;
    }
    return shouldDeferOutboxDelivery(current)
        ? outboxFlush.buildOutcome(current, decision)
        : outboxFlush.finish(current, version, decision);
  }

  private Map<String, NodeReading> readBeats(ClusterRecord record) {
    lastReadStartNanos = ports.time().nanos();
    Map<String, NodeReading> readings =
        Evidence.sanitizeReadings(record, ports.channel().read(record.spec()));
    saveFirstReadingsIfNeeded(record, readings);
    hasNewBeat |= readings.values().stream().anyMatch(reading -> hasUnseenBeat(reading, record));
    return readings;
  }

  /**
   * Whether a later evaluation is to deliver the outbox. A slow topic must not hold back the
   * reminder that finds the address moved and orders the start.
   */
  private boolean shouldDeferOutboxDelivery(ClusterRecord record) {
    if (trigger != Trigger.BEAT || record.outbox().isEmpty() || record.deletion() != null) {
      return false;
    }
    return !outboxFlush.hasOverdueEntry(record)
        && record.groups().values().stream().anyMatch(EvaluationRun::isWaitingForAddressMove);
  }

  private static boolean isWaitingForAddressMove(Assignment group) {
    return group.phase() instanceof Phase.Moving moving
        && moving.retryAt() != null
        && moving.refusal() == null;
  }

  private Decision computeDecision(ClusterRecord record, Map<String, NodeReading> readings) {
    Snapshot snapshot =
        cloud.buildSnapshot(
            new Evidence(
                record,
                readings,
                firstReadings,
                elapsedSinceFirstRead(lastReadStartNanos),
                ports.time().now()),
            hasNewBeat,
            listedInstances);
    relay.setLatestSnapshot(snapshot);
    return Controller.decide(snapshot);
  }

  private static boolean hasUnseenBeat(NodeReading reading, ClusterRecord record) {
    return reading instanceof NodeReading.Heard(Beat beat, _)
        && !record.node(beat.node()).hasSeen(beat);
  }

  private void saveFirstReadingsIfNeeded(ClusterRecord record, Map<String, NodeReading> readings) {
    if (firstRecord == null || areFirstReadingsOutdated(firstRecord, record)) {
      firstReadEndNanos = ports.time().nanos();
      firstReadings.putAll(readings);
      firstRecord = record;
    }
  }

  /**
   * Whether the record shows that a node has changed since the first read, and maybe changed back.
   */
  private boolean areFirstReadingsOutdated(ClusterRecord recordAtFirstRead, ClusterRecord record) {
    for (Map.Entry<String, NodeReading> first : firstReadings.entrySet()) {
      NodeRecord nodeBefore = recordAtFirstRead.node(first.getKey());
      NodeRecord nodeNow = record.node(first.getKey());
      // A node without a beat has had one since. If it is missing again, that proves no continuous
      // silence: a delayed destroy may have deleted it.
      boolean beatAppeared =
          first.getValue() instanceof NodeReading.NotHeard
              && !Objects.equals(nodeNow.lastBeat(), nodeBefore.lastBeat());
      // A node has rebooted, and a late beat of its former boot is stored. That is no proof that
      // the former boot goes on.
      if (beatAppeared || !nodeNow.endedBoots().equals(nodeBefore.endedBoots())) {
        return true;
      }
    }
    return false;
  }

  private Duration elapsedSinceFirstRead(long nanos) {
    return Duration.ofNanos(Math.max(0, nanos - firstReadEndNanos));
  }

  private @Nullable Outcome handleCommitConflict() {
    boolean isLate = ports.time().nanos() - startNanos > MAX_TIME_FOR_CONFLICTS.toNanos();
    return ++conflicts > ClusterStore.MAX_CONFLICTS || (isLate && conflicts > 1)
        ? new Outcome.Overtaken()
        : null;
  }

  private ClusterRecord putRestoredRecordOnHold(ClusterRecord record) {
    Hold hold = new Hold.RecordBehind();
    return record.withHold(hold).withEvent(ports.time().now(), new ClusterEvent.Held(null, hold));
  }

  private boolean isLatestRecordVersion(long version) {
    return ports.store().read(cluster) instanceof Reading.Found found && found.version() == version;
  }

  private boolean waitForNextRoundIfNeeded(ClusterRecord record, long version, Decision decision) {
    if (++rounds >= MAX_ROUNDS) {
      problems.add("stopped after " + rounds + " rounds, last " + decision.steps());
      return false;
    }
    Duration spent = Duration.ofNanos(ports.time().nanos() - startNanos);
    Duration maxWait = maxWaitBeforeNextRound(decision);
    Duration budget = TIME_BUDGET.plus(maxWait).minus(MAX_WAIT);
    // A slow call has used up the time. The round that finds its result is still worth making.
    if (decision.makesProgress()) {
      return spent.compareTo(budget.plus(AttemptTimeout.LONGEST)) <= 0;
    }
    Duration wait =
        decision.recheckDelay(elapsedSinceFirstRead(ports.time().nanos())).orElse(maxWait);
    if (wait.compareTo(maxWait) >= 0 || spent.plus(wait).compareTo(budget) > 0) {
      return false;
    }
    totalPause = totalPause.plus(wait);
    // No later evaluation can take over the measurement of a silence.
    boolean isConfirmingNodeLoss = decision.suspectRecheckTime().isPositive();
    if (trigger == Trigger.BEAT
        && (record.isHandingOver() || record.isMaintenanceEnding())
        && !isConfirmingNodeLoss
        && totalPause.compareTo(MAX_TOTAL_PAUSE) > 0) {
      return false;
    }
    if (wait.compareTo(MIN_WAIT_TO_SEND_ALERTS) >= 0) {
      outboxFlush.deliver(new Reading.Found(version, record));
    }
    // A reminder finds a beat stale just before the peer's report, which waits behind this
    // evaluation in the stream. Only another read can see that report.
    ports
        .time()
        .pause(trigger == Trigger.BEAT ? Collections.min(List.of(wait, MAX_SINGLE_PAUSE)) : wait);
    cloud.forgetStaleResultsAfterPause();
    return true;
  }

  /**
   * Only a waiting evaluation can see that a beat does not change. If no watcher is left, only the
   * scheduled one can detect the silence, so it waits as long as the confirmation takes.
   */
  private Duration maxWaitBeforeNextRound(Decision decision) {
    Duration recheck = decision.suspectRecheckTime().plus(Duration.ofSeconds(1));
    return trigger == Trigger.SCHEDULE && recheck.compareTo(MAX_WAIT) > 0 ? recheck : MAX_WAIT;
  }
}
