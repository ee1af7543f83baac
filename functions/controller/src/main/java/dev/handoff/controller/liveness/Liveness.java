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
 * <p>Each node is judged by {@linkplain ClusterRecord#timingOf the slowest timing that it may still
 * be using}. Suppose a new spec shortens the timeout from 60 s to 16 s. A node that has not read
 * the change still sends beats at the old rate, and still takes up to 60 s to stop its services
 * when it is cut off.
 *
 * <p>An unreachable node may still be serving. Stopping it is the job of self-fencing and fencing.
 */
public final class Liveness {

  /** The longest time that an evaluation can wait to confirm an unchanged beat. */
  private static final Duration MAX_CONFIRMATION_TIME = Duration.ofMinutes(10);

  /** A stored beat is seen within this time, unless the controller is down. */
  private static final Duration MAX_UNSEEN = Duration.ofMinutes(2);

  /** While the controller works, its schedule records a live node's beat within this time. */
  private static final Duration SCHEDULE_GAP = Duration.ofSeconds(90);

  /** The reading of a known node whose beat was deleted externally. */
  private static final NodeReading.Malformed GONE =
      new NodeReading.Malformed("", "its heartbeat is gone", null, null);

  private Liveness() {}

  /** Returns a verdict for every node in the spec. */
  public static ClusterLiveness judge(Evidence evidence) {
    Map<String, LivenessVerdict> verdicts = new TreeMap<>();
    for (NodeSpec node : evidence.record().spec().nodes()) {
      verdicts.put(node.name(), judge(evidence, node.name()));
    }
    // A node keeps its link until it reads a plan without one.
    boolean linked = false;
    for (Map.Entry<String, LivenessVerdict> node : verdicts.entrySet()) {
      linked |=
          evidence.record().timingOf(node.getKey()).link() != null
              || node.getValue().lastBeat().map(Beat::link).isPresent();
    }
    return new ClusterLiveness(linked ? LinkEvidence.refine(evidence, verdicts) : verdicts);
  }

  private static LivenessVerdict judge(Evidence evidence, String node) {
    return switch (evidence.readings().get(node)) {
      case null -> LivenessVerdict.Unreadable.withoutRecheck("not read");
      case NodeReading.Unreadable unreadable ->
          LivenessVerdict.Unreadable.withoutRecheck(unreadable.detail());
      case NodeReading.Malformed malformed -> judgeMalformed(evidence, node, malformed);
      // Somebody deleted the beat of a node that may run a group. "Never heard" would count as
      // stopped.
      case NodeReading.NotHeard _ when isExpectedToBeat(evidence.record().node(node)) ->
          judgeMalformed(evidence, node, GONE);
      case NodeReading.NotHeard _ -> new LivenessVerdict.NeverHeard();
      case NodeReading.Heard heard when heard.beat().leaving() ->
          new LivenessVerdict.ShutDown(heard.beat());
      case NodeReading.Heard heard -> judgeBeat(evidence, heard.beat());
    };
  }

  /**
   * Returns the verdict on a node whose stored beat is malformed. One malformed beat proves
   * nothing, because the beacon may run a different version. A live beacon overwrites its beat
   * every interval, so the node counts as lost if the text stays the same for a whole timeout. If
   * the node is in fact alive, it knows that none of its beats was accepted during that time. Beats
   * that look stale count as current if they keep arriving for a whole timeout.
   */
  private static LivenessVerdict judgeMalformed(
      Evidence evidence, String node, NodeReading.Malformed malformed) {
    BeatSpec spec = evidence.record().timingOf(node);
    NodeRecord known = evidence.record().node(node);
    LastBeat last = known.lastBeat();
    // An earlier evaluation has seen this text stay for a timeout. That need not be measured again.
    if (known.presence() == Presence.UNREACHABLE
        && last != null
        && last.isMalformed(malformed.text())) {
      return new LivenessVerdict.Unreachable(
          null, malformed.text(), since(last.since(), evidence.now()), Set.of());
    }
    if (inGraceWindow(evidence, spec)) {
      return LivenessVerdict.Unreadable.withoutRecheck(malformed.detail());
    }
    Duration recheckDelay = confirmationTime(spec).plus(spec.quietDelay());
    if (asMalformed(evidence.firstRead().get(node)) instanceof NodeReading.Malformed before
        && evidence.sinceFirstRead().compareTo(recheckDelay) >= 0) {
      if (before.text().equals(malformed.text())) {
        return new LivenessVerdict.Unreachable(null, malformed.text(), spec.timeout(), Set.of());
      }
      if (malformed.late() != null) {
        // Two more intervals let the beats of a live boot span the whole time.
        return StaleBeats.goesOn(before, malformed.late(), confirmationTime(spec))
            ? LivenessVerdict.Alive.viaStore(malformed.late())
            : new LivenessVerdict.Unreadable(
                malformed.detail(), recheckDelay.plus(spec.interval().multipliedBy(2)));
      }
    }
    return new LivenessVerdict.Unreadable(malformed.detail(), recheckDelay);
  }

  /** Whether the node has been seen, and has not announced a shutdown since. */
  private static boolean isExpectedToBeat(NodeRecord known) {
    return switch (known.presence()) {
      case ONLINE, UNREACHABLE -> true;
      case NEVER_SEEN, SHUT_DOWN -> false;
    };
  }

  private static @Nullable NodeReading asMalformed(@Nullable NodeReading reading) {
    return reading instanceof NodeReading.NotHeard ? GONE : reading;
  }

  private static LivenessVerdict judgeBeat(Evidence evidence, Beat beat) {
    BeatSpec spec = evidence.record().timingOf(beat.node());
    NodeRecord known = evidence.record().node(beat.node());
    Instant now = evidence.now();

    // The node was declared lost with this very beat. Only a new beat brings it back.
    Duration unmoved = unchangedFor(known.lastBeat(), beat, now);
    if (known.presence() == Presence.UNREACHABLE && !unmoved.isNegative()) {
      return LivenessVerdict.Unreachable.afterBeat(beat, unmoved);
    }
    Optional<Duration> peerReport = peerReport(evidence, beat, spec.timeout());
    Duration delay = beat.quietDelay(spec);
    boolean stale =
        unmoved.compareTo(spec.timeout().plus(delay)) >= 0
            || unchangedBetweenReads(evidence, beat, spec.timeout().plus(delay))
            || isOlderThanItLooks(evidence, beat, spec);
    if ((peerReport.isEmpty() && !stale) || inGraceWindow(evidence, spec)) {
      return LivenessVerdict.Alive.viaStore(beat);
    }
    // The usual failover: a watcher has measured a timeout, and the node's own timestamp agrees.
    // A node that the watcher still hears over the link may be about to retry, as at the end of an
    // outage of the store, so it gets the second read.
    boolean looksOld = age(evidence, beat, now).compareTo(spec.timeout()) >= 0;
    if (peerReport.isPresent() && looksOld && !isHeardByWatcher(evidence, beat)) {
      return LivenessVerdict.Unreachable.afterBeat(beat, peerReport.get());
    }
    // Without a report, the record's wall clock has raised the doubt, and all is still to measure.
    Duration recheckDelay =
        peerReport.isPresent()
            ? timeToRefute(evidence, beat, spec)
            : confirmationTime(spec).plus(delay);
    return unchangedBetweenReads(evidence, beat, recheckDelay)
        ? LivenessVerdict.Unreachable.afterBeat(beat, peerReport.orElse(spec.timeout()))
        : new LivenessVerdict.Suspect(beat, recheckDelay);
  }

  /**
   * Returns whether the record shows that a beat is older than the wall clock suggests. This
   * happens when this function's clock is behind, or an earlier function's clock was ahead. Without
   * this check, the controller could move an address to a dead node.
   */
  private static boolean isOlderThanItLooks(Evidence evidence, Beat beat, BeatSpec spec) {
    LastBeat known = evidence.record().node(beat.node()).lastBeat();
    return known != null
        && known.isOf(beat.boot(), beat.sequence())
        && (known.since().isAfter(evidence.now().plus(spec.interval()))
            || evidence.record().hold() instanceof Hold.AllUnreachable);
  }

  /**
   * Returns how long after the first read a node has to disprove a peer's report that it is down.
   * If the node's beat looks fresh, either a clock or the report is wrong.
   */
  private static Duration timeToRefute(Evidence evidence, Beat beat, BeatSpec spec) {
    // A node is cut off for a moment, and cannot refute a false report. It still serves until its
    // timeout, so the rest of that must pass.
    Duration ageAtFirstRead = age(evidence, beat, evidence.now().minus(evidence.sinceFirstRead()));
    Duration rest = spec.timeout().minus(ageAtFirstRead);
    // After only one interval, the next beat of a healthy node may still be in flight.
    Duration least = spec.interval().multipliedBy(2);
    return rest.compareTo(least) > 0 ? rest : least;
  }

  /**
   * Returns the age of a beat by its timestamp, but no more than other clocks allow. A false report
   * together with one wrong clock would otherwise end a healthy node's lease early.
   */
  private static Duration age(Evidence evidence, Beat beat, Instant at) {
    // The node's clock is behind: this beat has replaced one that the controller saw later, or it
    // was first seen long after a schedule should have found it.
    LastBeat known = evidence.record().node(beat.node()).lastBeat();
    Duration unseen =
        known != null && known.isOf(beat.boot(), beat.sequence()) ? MAX_UNSEEN : Duration.ZERO;
    Instant sent =
        known != null && known.since().isAfter(beat.sent().plus(unseen))
            ? known.since()
            : beat.sent();
    // The controller's clock is ahead: the beats of the nodes that accuse it look old as well.
    Instant latest =
        evidence.readings().keySet().stream()
            .filter(node -> !node.equals(beat.node()))
            .flatMap(node -> Stream.ofNullable(evidence.beat(node)))
            .map(Beat::sent)
            .max(Comparator.naturalOrder())
            .filter(at::isAfter)
            .orElse(at);
    Instant limit = latest.plus(evidence.record().timingOf(beat.node()).interval());
    return since(sent, at.isBefore(limit) ? at : limit);
  }

  /** Whether a peer that misses the next beat has a working link to the node. */
  private static boolean isHeardByWatcher(Evidence evidence, Beat beat) {
    return evidence.readings().keySet().stream()
        .map(evidence::beat)
        .anyMatch(peer ->
            peer != null
                && peer.link() != null
                && peer.link().state(beat.node()) == LinkReport.State.UP
                && peer.missed().stream().anyMatch(missed -> isAbout(missed, beat)));
  }

  /**
   * Whether a healthy node would have replaced this beat an interval ago. The node's own timestamp
   * shows that, or the time since the controller first saw the beat. No peer can forge either.
   */
  static boolean isOverdue(Evidence evidence, Beat beat) {
    BeatSpec spec = evidence.record().timingOf(beat.node());
    Duration limit = spec.interval().multipliedBy(2).plus(beat.quietDelay(spec));
    LastBeat known = evidence.record().node(beat.node()).lastBeat();
    return age(evidence, beat, evidence.now()).compareTo(limit) >= 0
        || unchangedFor(known, beat, evidence.now()).compareTo(limit) >= 0;
  }

  /**
   * Returns whether a beat's own timestamp is more than a timeout old. A clock may be wrong, so
   * this is only a reason to wait for the next beat, and never to take a group from the node.
   */
  public static boolean looksOld(ClusterRecord record, Beat beat, Instant now) {
    BeatSpec spec = record.timingOf(beat.node());
    return since(beat.sent(), now).compareTo(spec.timeout().plus(beat.quietDelay(spec))) >= 0;
  }

  /**
   * Returns whether a node may count as alive only because nobody has been watching. After an
   * outage of the controller, a dead node's last beat is new to the record. A node whose clock is
   * merely behind has replaced a beat that the last schedule saw.
   *
   * @param evidence with the record as it was read
   */
  public static boolean mayHaveDiedUnwatched(Evidence evidence, LivenessVerdict verdict) {
    Beat beat =
        verdict instanceof LivenessVerdict.Alive(_, String witness) && witness != null
            ? evidence.beat(witness)
            : verdict.heard().orElse(null);
    if (beat == null || !looksOld(evidence.record(), beat, evidence.now())) {
      return false;
    }
    LastBeat known = evidence.record().node(beat.node()).lastBeat();
    return known == null
        || known.isOf(beat.boot(), beat.sequence())
        || since(known.since(), evidence.now()).compareTo(SCHEDULE_GAP) > 0;
  }

  /**
   * Returns the longest silence that a peer has measured for the beat that is still the newest. Any
   * peer's report counts, however old, because the beat has not changed since.
   */
  private static Optional<Duration> peerReport(Evidence evidence, Beat accused, Duration timeout) {
    Duration longest = Duration.ZERO;
    for (Map.Entry<String, NodeReading> peer : evidence.readings().entrySet()) {
      if (!peer.getKey().equals(accused.node())
          && peer.getValue() instanceof NodeReading.Heard(Beat beat, _)) {
        for (MissedBeat missed : beat.missed()) {
          if (isAbout(missed, accused) && missed.unreachableFor().compareTo(longest) > 0) {
            longest = missed.unreachableFor();
          }
        }
      }
    }
    return longest.compareTo(timeout) >= 0 ? Optional.of(longest) : Optional.empty();
  }

  private static boolean isAbout(MissedBeat missed, Beat accused) {
    return missed.node().equals(accused.node())
        && missed.boot().equals(accused.boot())
        && missed.sequence() == accused.sequence();
  }

  /**
   * Returns how long to wait between two reads when no watcher has measured the silence. The wait
   * is a whole timeout, because the beat's age depends on wall clocks, and the node needs that long
   * to fence itself.
   */
  private static Duration confirmationTime(BeatSpec spec) {
    return spec.timeout().compareTo(MAX_CONFIRMATION_TIME) < 0
        ? spec.timeout()
        : MAX_CONFIRMATION_TIME;
  }

  private static boolean unchangedBetweenReads(Evidence evidence, Beat beat, Duration apart) {
    return evidence.firstRead().get(beat.node()) instanceof NodeReading.Heard(Beat before, _)
        && before.boot().equals(beat.boot())
        && before.sequence() == beat.sequence()
        && evidence.sinceFirstRead().compareTo(apart) >= 0;
  }

  /**
   * Returns whether a hold has ended less than a timeout ago. After a hold every node gets a whole
   * timeout to report again. A start time more than a timeout in the future was written by a wrong
   * clock, and is ignored.
   */
  static boolean inGraceWindow(Evidence evidence, BeatSpec spec) {
    Instant fresh = evidence.record().graceSince();
    return fresh != null
        && Duration.between(fresh, evidence.now()).abs().compareTo(spec.timeout()) < 0;
  }

  /** How long this very beat has been the newest; negative if the record knows another one. */
  private static Duration unchangedFor(@Nullable LastBeat lastBeat, Beat beat, Instant now) {
    return lastBeat != null && lastBeat.isOf(beat.boot(), beat.sequence())
        ? since(lastBeat.since(), now)
        : Duration.ofNanos(-1);
  }

  private static Duration since(Instant then, Instant now) {
    Duration elapsed = Duration.between(then, now);
    return elapsed.isNegative() ? Duration.ZERO : elapsed;
  }
}
