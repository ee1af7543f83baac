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
  private static final Duration MAX_PAUSES = Duration.ofSeconds(2);

  /** The longest single pause of such an evaluation. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  /** A slow topic would prolong a shorter pause too much, so no alert is sent before one. */
  private static final Duration PAUSE_FOR_ALERTS = Duration.ofSeconds(2);

  /** After an answer of the cloud that has taken longer, the beats are read again. */
  private static final Duration SLOW_ANSWER = Duration.ofSeconds(1);

  /** Each round may ask a slow cloud, and lose against another evaluation meanwhile. */
  private static final Duration MAX_TIME_FOR_CONFLICTS = Duration.ofMinutes(1);

  /** A handover takes about five rounds. Many more indicate a decision loop. */
  private static final int MAX_ROUNDS = 100;

  private final Ports ports;
  private final String cluster;
  private final Trigger trigger;
  private final OutboxRelay relay;
  private final OrderSender orders;
  private final OutboxFlush flush;
  private final long start;

  private final Map<String, NodeReading> firstRead = new HashMap<>();
  private final CloudCalls cloud;
  private final List<String> problems;
  private final @Nullable Set<String> listed;

  /** When the first read ended. Silence is measured from then to the start of the latest read. */
  private long firstReadAt;

  /** The record at the first read. */
  private @Nullable ClusterRecord firstRecord;

  private boolean hasNewBeat;
  private long lastReadAt;
  private long knownVersion;

  private Duration paused = Duration.ZERO;
  private int conflicts;
  private int rounds;

  /**
   * Prepares the rounds.
   *
   * @param start when the evaluation began, in monotonic nanoseconds
   * @param problems receives what went wrong
   * @param listed as in {@link Snapshot#listed}
   */
  public EvaluationRun(
      Ports ports,
      PlanCache plans,
      String cluster,
      Trigger trigger,
      long start,
      List<String> problems,
      @Nullable Set<String> listed) {
    this.problems = problems;
    this.listed = listed;
    this.ports = ports;
    this.cluster = cluster;
    this.trigger = trigger;
    this.relay = new OutboxRelay(ports, problems);
    this.orders = new OrderSender(ports, plans, problems);
    this.flush = new OutboxFlush(ports, cluster, relay, orders, problems);
    this.cloud = new CloudCalls(ports, trigger, problems);
    this.start = start;
  }

  /** Runs one round. Returns null if another round must follow. */
  public @Nullable Outcome runRound(Reading.Found found) {
    ClusterRecord record = found.record();
    if (found.version() != knownVersion) {
      cloud.forgetPlaces(); // After another writer's commit the locations are outdated.
    }
    Map<String, NodeReading> readings = readBeats(record);
    long askedAt = ports.time().nanos();
    boolean locatedAll = cloud.locate(record, readings);
    // The cloud takes eight seconds to answer. Beats of that age would make healthy nodes suspects.
    if (ports.time().nanos() - askedAt > SLOW_ANSWER.toNanos()) {
      readings = readBeats(record);
    }
    boolean behind = !record.isBehind() && NodeOrders.areAhead(record, found.version(), readings);
    if (behind && !isNewest(found.version())) {
      cloud.locateAllAgain();
      return afterConflict(); // Another evaluation has committed since this one read the record.
    }
    Decision decision =
        decide(behind ? heldAsBehind(record) : record.withPublicIps(cloud.publicIps()), readings);
    if (decision.awaitsOnlyDryRuns()) {
      // Nothing is committed, so the move still finds its cause, such as a ban that has expired.
      // The beats are read again, because the cloud may take seconds to answer.
      cloud.dryRun(decision.next(), decision.dryRuns());
      knownVersion = found.version();
      return null;
    }
    ClusterRecord next = decision.next().withoutDelivered(relay.delivered());
    if (rounds == MAX_ROUNDS - 1 && decision.progressed()) {
      next = Warnings.looped(next, decision.steps().toString(), ports.time().now());
    }

    long version = found.version();
    boolean changed = !next.equals(record);
    boolean worthIt = changed && (trigger == Trigger.SCHEDULE || !next.equalsIgnoringBeats(record));
    if (worthIt) {
      if (locatedAll && !decision.steps().isEmpty()) {
        next = next.withAddressesCheckedAt(ports.time().now());
      }
      next =
          next.withControllerVersion(EvaluationRun.class.getPackage().getImplementationVersion());
      switch (ports.store().commit(cluster, version, next)) {
        case Commit.Committed committed -> version = committed.version();
        case Commit.Conflict _ -> {
          cloud.locateAllAgain();
          return afterConflict();
        }
        case Commit.TooLarge tooLarge -> {
          return flush.holdAsTooLarge(found, tooLarge.detail());
        }
        case Commit.Unknown unknown -> {
          return new Outcome.Unavailable(unknown.detail());
        }
      }
    }
    knownVersion = version;
    ClusterRecord current = worthIt ? next : record;
    orders.send(current, version, readings);
    // The cloud hangs, so the next calls will take half a minute. A page does not wait for them.
    if (decision.progressed() && Warnings.hasPage(current)) {
      flush.deliver(new Reading.Found(version, current));
    }
    cloud.execute(record, current, decision);
    if (needsAnotherRound(current, version, decision)) {
      return null;
    }
    return leavesOutbox(current)
        ? flush.evaluated(current, decision)
        : flush.finish(current, version, decision);
  }

  private Map<String, NodeReading> readBeats(ClusterRecord record) {
    lastReadAt = ports.time().nanos();
    Map<String, NodeReading> readings =
        Evidence.credible(record, ports.channel().read(record.spec()));
    keepFirstRead(record, readings);
    hasNewBeat |= readings.values().stream().anyMatch(reading -> isNew(reading, record));
    return readings;
  }

  /**
   * Whether a later evaluation is to deliver the outbox. A slow topic must not hold back the
   * reminder that finds the address moved and orders the start.
   */
  private boolean leavesOutbox(ClusterRecord record) {
    if (trigger != Trigger.BEAT || record.outbox().isEmpty() || record.deletion() != null) {
      return false;
    }
    return !flush.isOverdue(record)
        && record.groups().values().stream().anyMatch(EvaluationRun::awaitsCloud);
  }

  private static boolean awaitsCloud(Assignment group) {
    return group.phase() instanceof Phase.Moving moving
        && moving.retryAt() != null
        && moving.refusal() == null;
  }

  private Decision decide(ClusterRecord record, Map<String, NodeReading> readings) {
    Snapshot snapshot =
        cloud.snapshot(
            new Evidence(
                record, readings, firstRead, sinceFirstRead(lastReadAt), ports.time().now()),
            hasNewBeat,
            listed);
    relay.observe(snapshot);
    return Controller.decide(snapshot);
  }

  private static boolean isNew(NodeReading reading, ClusterRecord record) {
    return reading instanceof NodeReading.Heard(Beat beat, _)
        && !record.node(beat.node()).hasSeen(beat);
  }

  private void keepFirstRead(ClusterRecord record, Map<String, NodeReading> readings) {
    if (firstRecord == null || isOutOfDate(firstRecord, record)) {
      firstReadAt = ports.time().nanos();
      firstRead.putAll(readings);
      firstRecord = record;
    }
  }

  /**
   * Whether the record shows that a node has changed since the first read, and maybe changed back.
   */
  private boolean isOutOfDate(ClusterRecord then, ClusterRecord record) {
    for (Map.Entry<String, NodeReading> first : firstRead.entrySet()) {
      NodeRecord was = then.node(first.getKey());
      NodeRecord is = record.node(first.getKey());
      // A node without a beat has had one since. If it is missing again, that proves no continuous
      // silence: a delayed destroy may have deleted it.
      boolean appeared =
          first.getValue() instanceof NodeReading.NotHeard
              && !Objects.equals(is.lastBeat(), was.lastBeat());
      // A node has rebooted, and a late beat of its former boot is stored. That is no proof that
      // the former boot goes on.
      if (appeared || !is.endedBoots().equals(was.endedBoots())) {
        return true;
      }
    }
    return false;
  }

  private Duration sinceFirstRead(long nanos) {
    return Duration.ofNanos(Math.max(0, nanos - firstReadAt));
  }

  private @Nullable Outcome afterConflict() {
    boolean isLate = ports.time().nanos() - start > MAX_TIME_FOR_CONFLICTS.toNanos();
    return ++conflicts > ClusterStore.MAX_CONFLICTS || (isLate && conflicts > 1)
        ? new Outcome.Overtaken()
        : null;
  }

  private ClusterRecord heldAsBehind(ClusterRecord record) {
    Hold hold = new Hold.RecordBehind();
    return record.withHold(hold).withEvent(ports.time().now(), new ClusterEvent.Held(null, hold));
  }

  private boolean isNewest(long version) {
    return ports.store().read(cluster) instanceof Reading.Found found && found.version() == version;
  }

  private boolean needsAnotherRound(ClusterRecord record, long version, Decision decision) {
    if (++rounds >= MAX_ROUNDS) {
      problems.add("stopped after " + rounds + " rounds, last " + decision.steps());
      return false;
    }
    Duration spent = Duration.ofNanos(ports.time().nanos() - start);
    Duration maxWait = maxWait(decision);
    Duration budget = TIME_BUDGET.plus(maxWait).minus(MAX_WAIT);
    // A slow call has used up the time. The round that finds its result is still worth making.
    if (decision.progressed()) {
      return spent.compareTo(budget.plus(AttemptTimeout.LONGEST)) <= 0;
    }
    Duration wait = decision.recheckDelay(sinceFirstRead(ports.time().nanos())).orElse(maxWait);
    if (wait.compareTo(maxWait) >= 0 || spent.plus(wait).compareTo(budget) > 0) {
      return false;
    }
    paused = paused.plus(wait);
    // No later evaluation can take over the measurement of a silence.
    boolean measures = decision.suspectRecheckTime().isPositive();
    if (trigger == Trigger.BEAT
        && (record.isHandingOver() || record.isMaintenanceEnding())
        && !measures
        && paused.compareTo(MAX_PAUSES) > 0) {
      return false;
    }
    if (wait.compareTo(PAUSE_FOR_ALERTS) >= 0) {
      flush.deliver(new Reading.Found(version, record));
    }
    // A reminder finds a beat stale just before the peer's report, which waits behind this
    // evaluation in the stream. Only another read can see that report.
    ports.time().pause(trigger == Trigger.BEAT ? Collections.min(List.of(wait, MAX_PAUSE)) : wait);
    cloud.afterPause();
    return true;
  }

  /**
   * Only a waiting evaluation can see that a beat does not change. If no watcher is left, only the
   * scheduled one can detect the silence, so it waits as long as the confirmation takes.
   */
  private Duration maxWait(Decision decision) {
    Duration recheck = decision.suspectRecheckTime().plus(Duration.ofSeconds(1));
    return trigger == Trigger.SCHEDULE && recheck.compareTo(MAX_WAIT) > 0 ? recheck : MAX_WAIT;
  }
}
