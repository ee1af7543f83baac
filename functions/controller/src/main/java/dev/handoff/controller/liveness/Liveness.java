package dev.handoff.controller.liveness;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.events.Beat;
import dev.handoff.events.Hold;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the heartbeats (beats) which nodes are alive. This is the first step of every
 * decision. Start reading at {@link #judge}.
 *
 * <p>A node is unreachable only if its silence was measured on a monotonic clock, and the
 * controller finds its last beat unchanged. The measurement comes from a watcher, which is a peer
 * that reads the node's beats, or from two reads by this evaluation.
 *
 * <p>Wall-clock time alone never makes a node unreachable. It only determines whether a watcher's
 * report is accepted immediately or after a second read.
 *
 * <p>Each node is judged by {@linkplain ClusterRecord#beatTimingOf the slowest timing that it may
 * still be using}. Suppose a new spec shortens the timeout from 60 s to 16 s. A node that has not
 * read the change still sends beats at the old rate, and still takes up to 60 s to stop its
 * services when it is cut off.
 *
 * <p>An unreachable node may still be serving. Stopping it is the job of self-fencing and fencing.
 */
public final class Liveness {

  /** The longest time that an evaluation can wait to confirm an unchanged beat. */
  private static final Duration MAX_CONFIRMATION_TIME = Duration.ofMinutes(10);

  /** A stored beat is seen within this time, unless the controller is down. */
  private static final Duration MAX_TIME_UNTIL_FIRST_SEEN = Duration.ofMinutes(2);

  /** While the controller works, its schedule records a live node's beat within this time. */
  private static final Duration MAX_SCHEDULE_GAP = Duration.ofSeconds(90);

  /** The reading of a known node whose beat was deleted externally. */
  private static final NodeReading.Malformed DELETED_HEARTBEAT =
      new NodeReading.Malformed("", "its heartbeat is gone", null, null);

  private Liveness() {}

  /** Returns a verdict for every node in the spec. */
  public static ClusterLiveness judge(Evidence evidence) {
    Map<String, LivenessVerdict> verdicts = new TreeMap<>();
    for (NodeSpec node : evidence.record().spec().nodes()) {
      verdicts.put(node.name(), judgeNodeLiveness(evidence, node.name()));
    }
    // A node keeps its link until it reads a plan without one.
    boolean anyNodeUsesLink = false;
    for (Map.Entry<String, LivenessVerdict> node : verdicts.entrySet()) {
      anyNodeUsesLink |=
          evidence.record().beatTimingOf(node.getKey()).link() != null
              || node.getValue().lastBeat().map(Beat::link).isPresent();
    }
    return new ClusterLiveness(
        anyNodeUsesLink ? LinkEvidence.refineVerdicts(evidence, verdicts) : verdicts);
  }

  private static LivenessVerdict judgeNodeLiveness(Evidence evidence, String node) {
    return switch (evidence.readings().get(node)) {
      case null -> LivenessVerdict.Unreadable.withoutRecheck("not read");
      case NodeReading.Unreadable unreadable ->
          LivenessVerdict.Unreadable.withoutRecheck(unreadable.detail());
      case NodeReading.Malformed malformed -> judgeMalformedHeartbeat(evidence, node, malformed);
      // Somebody deleted the beat of a node that may run a group. "Never heard" would count as
      // stopped.
      case NodeReading.NotHeard _ when isExpectedToSendHeartbeats(evidence.record().node(node)) ->
          judgeMalformedHeartbeat(evidence, node, DELETED_HEARTBEAT);
      case NodeReading.NotHeard _ -> new LivenessVerdict.NeverHeard();
      case NodeReading.Heard heard when heard.beat().leaving() ->
          new LivenessVerdict.ShutDown(heard.beat());
      case NodeReading.Heard heard -> judgeValidHeartbeat(evidence, heard.beat());
    };
  }

  /**
   * Returns the verdict on a node whose stored beat is malformed. One malformed beat proves
   * nothing, because the beacon may run a different version. A live beacon overwrites its beat
   * every interval, so the node counts as lost if the text stays the same for a whole timeout. If
   * the node is in fact alive, it knows that none of its beats was accepted during that time. Beats
   * that look stale count as current if they keep arriving for a whole timeout.
   */
  private static LivenessVerdict judgeMalformedHeartbeat(
      Evidence evidence, String node, NodeReading.Malformed malformed) {
    BeatSpec spec = evidence.record().beatTimingOf(node);
    NodeRecord nodeRecord = evidence.record().node(node);
    LastBeat lastSeen = nodeRecord.lastBeat();
    // An earlier evaluation has seen this text stay for a timeout. That need not be measured again.
    if (nodeRecord.presence() == Presence.UNREACHABLE
        && lastSeen != null
        && lastSeen.matchesMalformedText(malformed.text())) {
      return new LivenessVerdict.Unreachable(
          null,
          malformed.text(),
          nonNegativeTimeBetween(lastSeen.since(), evidence.now()),
          Set.of());
    }
    if (isInGracePeriod(evidence, spec)) {
      return LivenessVerdict.Unreadable.withoutRecheck(malformed.detail());
    }
    Duration recheckDelay = delayBeforeSecondRead(spec).plus(spec.quietDelay());
    if (treatMissingAsMalformed(evidence.firstRead().get(node))
            instanceof NodeReading.Malformed firstReading
        && evidence.sinceFirstRead().compareTo(recheckDelay) >= 0) {
      if (firstReading.text().equals(malformed.text())) {
        return new LivenessVerdict.Unreachable(null, malformed.text(), spec.timeout(), Set.of());
      }
      if (malformed.beatOfEndedBoot() != null) {
        // Two more intervals let the beats of a live boot span the whole time.
        return StaleBeats.isBootStillRunning(
                firstReading, malformed.beatOfEndedBoot(), delayBeforeSecondRead(spec))
            ? LivenessVerdict.Alive.viaStore(malformed.beatOfEndedBoot())
            : new LivenessVerdict.Unreadable(
                malformed.detail(), recheckDelay.plus(spec.interval().multipliedBy(2)));
      }
    }
    return new LivenessVerdict.Unreadable(malformed.detail(), recheckDelay);
  }

  /** Whether the node has been seen, and has not announced a shutdown since. */
  private static boolean isExpectedToSendHeartbeats(NodeRecord nodeRecord) {
    return switch (nodeRecord.presence()) {
      case ONLINE, UNREACHABLE -> true;
      case NEVER_SEEN, SHUT_DOWN -> false;
    };
  }

  private static @Nullable NodeReading treatMissingAsMalformed(@Nullable NodeReading reading) {
    return reading instanceof NodeReading.NotHeard ? DELETED_HEARTBEAT : reading;
  }

  private static LivenessVerdict judgeValidHeartbeat(Evidence evidence, Beat beat) {
    BeatSpec spec = evidence.record().beatTimingOf(beat.node());
    NodeRecord nodeRecord = evidence.record().node(beat.node());
    Instant now = evidence.now();

    // The node was declared lost with this very beat. Only a new beat brings it back.
    Duration unchangedFor = timeSinceFirstSeen(nodeRecord.lastBeat(), beat, now);
    if (nodeRecord.presence() == Presence.UNREACHABLE && !unchangedFor.isNegative()) {
      return LivenessVerdict.Unreachable.afterBeat(beat, unchangedFor);
    }
    Optional<Duration> reportedSilence =
        longestSilenceReportedByPeers(evidence, beat, spec.timeout());
    Duration quietDelay = beat.quietDelay(spec);
    boolean stale =
        unchangedFor.compareTo(spec.timeout().plus(quietDelay)) >= 0
            || isUnchangedBetweenReads(evidence, beat, spec.timeout().plus(quietDelay))
            || isOlderThanClockSuggests(evidence, beat, spec);
    if ((reportedSilence.isEmpty() && !stale) || isInGracePeriod(evidence, spec)) {
      return LivenessVerdict.Alive.viaStore(beat);
    }
    // The usual failover: a watcher has measured a timeout, and the node's own timestamp agrees.
    // A node that the watcher still hears over the link may be about to retry, as at the end of an
    // outage of the store, so it gets the second read.
    boolean looksOld = skewAdjustedAge(evidence, beat, now).compareTo(spec.timeout()) >= 0;
    if (reportedSilence.isPresent() && looksOld && !hasLinkToReportingPeer(evidence, beat)) {
      return LivenessVerdict.Unreachable.afterBeat(beat, reportedSilence.get());
    }
    // Without a report, the record's wall clock has raised the doubt, and all is still to measure.
    Duration recheckDelay =
        reportedSilence.isPresent()
            ? recheckDelayAfterPeerReport(evidence, beat, spec)
            : delayBeforeSecondRead(spec).plus(quietDelay);
    return isUnchangedBetweenReads(evidence, beat, recheckDelay)
        ? LivenessVerdict.Unreachable.afterBeat(beat, reportedSilence.orElse(spec.timeout()))
        : new LivenessVerdict.Suspect(beat, recheckDelay);
  }

  /**
   * Returns whether the record shows that a beat is older than the wall clock suggests. This
   * happens when this function's clock is behind, or an earlier function's clock was ahead. Without
   * this check, the controller could move an address to a dead node.
   */
  private static boolean isOlderThanClockSuggests(Evidence evidence, Beat beat, BeatSpec spec) {
    LastBeat lastSeen = evidence.record().node(beat.node()).lastBeat();
    return lastSeen != null
        && lastSeen.matches(beat.boot(), beat.sequence())
        && (lastSeen.since().isAfter(evidence.now().plus(spec.interval()))
            || evidence.record().hold() instanceof Hold.AllUnreachable);
  }

  /**
   * Returns how long after the first read a node has to disprove a peer's report that it is down.
   * If the node's beat looks fresh, either a clock or the report is wrong.
   */
  private static Duration recheckDelayAfterPeerReport(Evidence evidence, Beat beat, BeatSpec spec) {
    // A node is cut off for a moment, and cannot refute a false report. It still serves until its
    // timeout, so the rest of that must pass.
    Duration ageAtFirstRead =
        skewAdjustedAge(evidence, beat, evidence.now().minus(evidence.sinceFirstRead()));
    Duration remainingTimeout = spec.timeout().minus(ageAtFirstRead);
    // After only one interval, the next beat of a healthy node may still be in flight.
    Duration minDelay = spec.interval().multipliedBy(2);
    return remainingTimeout.compareTo(minDelay) > 0 ? remainingTimeout : minDelay;
  }

  /**
   * Returns the age of a beat by its timestamp, but no more than other clocks allow. A false report
   * together with one wrong clock would otherwise end a healthy node's lease early.
   */
  private static Duration skewAdjustedAge(Evidence evidence, Beat beat, Instant at) {
    // The node's clock is behind: this beat has replaced one that the controller saw later, or it
    // was first seen long after a schedule should have found it.
    LastBeat lastSeen = evidence.record().node(beat.node()).lastBeat();
    Duration tolerance =
        lastSeen != null && lastSeen.matches(beat.boot(), beat.sequence())
            ? MAX_TIME_UNTIL_FIRST_SEEN
            : Duration.ZERO;
    Instant sent =
        lastSeen != null && lastSeen.since().isAfter(beat.sent().plus(tolerance))
            ? lastSeen.since()
            : beat.sent();
    // The controller's clock is ahead: the beats of the nodes that accuse it look old as well.
    Instant newestPeerTimestamp =
        evidence.readings().keySet().stream()
            .filter(node -> !node.equals(beat.node()))
            .flatMap(node -> Stream.ofNullable(evidence.heartbeatOf(node)))
            .map(Beat::sent)
            .max(Comparator.naturalOrder())
            .filter(at::isAfter)
            .orElse(at);
    Instant limit =
        newestPeerTimestamp.plus(evidence.record().beatTimingOf(beat.node()).interval());
    return nonNegativeTimeBetween(sent, at.isBefore(limit) ? at : limit);
  }

  /** Whether a peer that misses the next beat has a working link to the node. */
  private static boolean hasLinkToReportingPeer(Evidence evidence, Beat beat) {
    return evidence.readings().keySet().stream()
        .map(evidence::heartbeatOf)
        .anyMatch(peer ->
            peer != null
                && peer.link() != null
                && peer.link().state(beat.node()) == LinkReport.State.UP
                && peer.missed().stream().anyMatch(missed -> refersToHeartbeat(missed, beat)));
  }

  /**
   * Whether a healthy node would have replaced this beat an interval ago. The node's own timestamp
   * shows that, or the time since the controller first saw the beat. No peer can forge either.
   */
  static boolean isNextHeartbeatOverdue(Evidence evidence, Beat beat) {
    BeatSpec spec = evidence.record().beatTimingOf(beat.node());
    Duration limit = spec.interval().multipliedBy(2).plus(beat.quietDelay(spec));
    LastBeat lastSeen = evidence.record().node(beat.node()).lastBeat();
    return skewAdjustedAge(evidence, beat, evidence.now()).compareTo(limit) >= 0
        || timeSinceFirstSeen(lastSeen, beat, evidence.now()).compareTo(limit) >= 0;
  }

  /**
   * Returns whether a beat's own timestamp is more than a timeout old. A clock may be wrong, so
   * this is only a reason to wait for the next beat, and never to take a group from the node.
   */
  public static boolean hasOldTimestamp(ClusterRecord record, Beat beat, Instant now) {
    BeatSpec spec = record.beatTimingOf(beat.node());
    return nonNegativeTimeBetween(beat.sent(), now)
            .compareTo(spec.timeout().plus(beat.quietDelay(spec)))
        >= 0;
  }

  /**
   * Returns whether a node may count as alive only because nobody has been watching. After an
   * outage of the controller, a dead node's last beat is new to the record. A node whose clock is
   * merely behind has replaced a beat that the last schedule saw.
   *
   * @param evidence with the record as it was read
   */
  public static boolean mayHaveDiedUnnoticed(Evidence evidence, LivenessVerdict verdict) {
    Beat beat =
        verdict instanceof LivenessVerdict.Alive(_, String witness) && witness != null
            ? evidence.heartbeatOf(witness)
            : verdict.heartbeatIfReachable().orElse(null);
    if (beat == null || !hasOldTimestamp(evidence.record(), beat, evidence.now())) {
      return false;
    }
    LastBeat lastSeen = evidence.record().node(beat.node()).lastBeat();
    return lastSeen == null
        || lastSeen.matches(beat.boot(), beat.sequence())
        || nonNegativeTimeBetween(lastSeen.since(), evidence.now()).compareTo(MAX_SCHEDULE_GAP) > 0;
  }

  /**
   * Returns the longest silence that a peer has measured for the beat that is still the newest. Any
   * peer's report counts, however old, because the beat has not changed since.
   */
  private static Optional<Duration> longestSilenceReportedByPeers(
      Evidence evidence, Beat lastBeat, Duration timeout) {
    Duration longest = Duration.ZERO;
    for (Map.Entry<String, NodeReading> peer : evidence.readings().entrySet()) {
      if (!peer.getKey().equals(lastBeat.node())
          && peer.getValue() instanceof NodeReading.Heard(Beat beat, _)) {
        for (MissedBeat missed : beat.missed()) {
          if (refersToHeartbeat(missed, lastBeat)
              && missed.unreachableFor().compareTo(longest) > 0) {
            longest = missed.unreachableFor();
          }
        }
      }
    }
    return longest.compareTo(timeout) >= 0 ? Optional.of(longest) : Optional.empty();
  }

  private static boolean refersToHeartbeat(MissedBeat report, Beat lastBeat) {
    return report.node().equals(lastBeat.node())
        && report.boot().equals(lastBeat.boot())
        && report.sequence() == lastBeat.sequence();
  }

  /**
   * Returns how long to wait between two reads when no watcher has measured the silence. The wait
   * is a whole timeout, because the beat's age depends on wall clocks, and the node needs that long
   * to fence itself.
   */
  private static Duration delayBeforeSecondRead(BeatSpec spec) {
    return spec.timeout().compareTo(MAX_CONFIRMATION_TIME) < 0
        ? spec.timeout()
        : MAX_CONFIRMATION_TIME;
  }

  private static boolean isUnchangedBetweenReads(
      Evidence evidence, Beat beat, Duration minTimeBetweenReads) {
    return evidence.firstRead().get(beat.node()) instanceof NodeReading.Heard(Beat before, _)
        && before.boot().equals(beat.boot())
        && before.sequence() == beat.sequence()
        && evidence.sinceFirstRead().compareTo(minTimeBetweenReads) >= 0;
  }

  /**
   * Returns whether a hold has ended less than a timeout ago. After a hold every node gets a whole
   * timeout to report again. A start time more than a timeout in the future was written by a wrong
   * clock, and is ignored.
   */
  static boolean isInGracePeriod(Evidence evidence, BeatSpec spec) {
    Instant graceSince = evidence.record().graceSince();
    return graceSince != null
        && Duration.between(graceSince, evidence.now()).abs().compareTo(spec.timeout()) < 0;
  }

  /** How long this very beat has been the newest; negative if the record knows another one. */
  private static Duration timeSinceFirstSeen(@Nullable LastBeat lastBeat, Beat beat, Instant now) {
    return lastBeat != null && lastBeat.matches(beat.boot(), beat.sequence())
        ? nonNegativeTimeBetween(lastBeat.since(), now)
        : Duration.ofNanos(-1);
  }

  private static Duration nonNegativeTimeBetween(Instant start, Instant end) {
    Duration elapsed = Duration.between(start, end);
    return elapsed.isNegative() ? Duration.ZERO : elapsed;
  }
}
