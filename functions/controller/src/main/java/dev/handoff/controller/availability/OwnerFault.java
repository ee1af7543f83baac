package dev.handoff.controller.availability;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Schedule;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to the node that owned a group before this evaluation. A handover names and
 * dates its own cause, but an outage may have none, or only after a backup has returned.
 *
 * @param evidence the record and the heartbeats as the evaluation read them
 * @param decided the record after the decision
 */
record OwnerFault(
    Evidence evidence, ClusterRecord decided, GroupSpec group, ClusterLiveness liveness) {

  private static final Set<LinkReport.State> LOST_LINK =
      Set.of(LinkReport.State.LOST, LinkReport.State.RELEASED);

  /** What became of an owner that no node could hear. */
  enum Fate {
    STILL_UNHEARD,
    /** It is back without a reboot, and has not stopped the group by self-fencing. */
    MAY_HAVE_SERVED,
    LOST_THE_GROUP
  }

  /** Returns the owner's fault, or empty if it shows none. */
  Optional<Cause> findCause() {
    String owner = assignment().owner();
    LivenessVerdict verdict = liveness.verdictOf(owner);
    if (owner == null || verdict == null) {
      return Optional.empty();
    }
    if (verdict instanceof LivenessVerdict.ShutDown) {
      return Optional.of(new Cause.NodeShutDown(owner));
    }
    if (isSilent()) {
      return Optional.of(new Cause.NodeUnreachable(owner));
    }
    return verdict.heartbeatIfReachable().flatMap(this::findCauseInHeartbeat);
  }

  private Optional<Cause> findCauseInHeartbeat(Beat beat) {
    String owner = beat.node();
    if (hasRebooted(beat)) {
      return Optional.of(new Cause.NodeRebooted(owner));
    }
    if (beat.beacon().shuttingDown()) {
      return Optional.of(new Cause.NodeShutDown(owner));
    }
    if (hasFencedItself(beat)) {
      return Optional.of(new Cause.NodeSelfFenced(owner));
    }
    NodeRecord node = decided.node(owner);
    for (ResourceReport report : beat.resources()) {
      String service = report.resource();
      int failCount = node.failures(service).count();
      boolean hasFailed =
          report.state() == ResourceReport.State.FAILED
              || failCount > stored().node(owner).failures(service).count();
      if (hasFailed && failCount > 0 && group.requiresResource(service)) {
        int threshold = group.options(service).meta().migrationThreshold().value();
        return Optional.of(new Cause.ServiceFailed(service, owner, failCount, threshold));
      }
    }
    return node.readiness(group.name())
        .outsideCheckFinding()
        .map(_ -> new Cause.OutsideCheckFailed(owner));
  }

  /**
   * Returns the start of a fault that no peer has measured, or empty if one has. For example, when
   * all nodes lose power, only the next scheduled evaluations notice it.
   */
  Optional<Instant> findStart() {
    Beat beat = lastBeat();
    if (beat == null || isSilent() || !hasRebooted(beat)) {
      return findUnheardSince();
    }
    // The new boot has overwritten the last heartbeat. A peer would have reported a long silence
    // before that. Without one, the owner was last known to work when a heartbeat was recorded.
    LastBeat recorded = stored().node(beat.node()).lastBeat();
    return Optional.of(
        recorded == null || recorded.boot().equals(beat.boot()) || isWatchedSince(timeOf(recorded))
            ? now().minus(beat.uptime())
            : timeOf(recorded));
  }

  /** Returns since when the owner had been failing its outside check, before another fault came. */
  Optional<Instant> findUnconfirmedOutsideFailure() {
    return Optional.ofNullable(assignment().owner())
        .flatMap(owner -> stored().node(owner).readiness(group.name()).failingSince());
  }

  /** Returns the time of a silent owner's last heartbeat, if no peer has been watching it. */
  Optional<Instant> findUnheardSince() {
    Beat beat = lastBeat();
    if (beat == null || !isSilent() || !assignment().phase().ordersStart()) {
      return Optional.empty();
    }
    return Optional.of(timeOfLast(beat))
        .filter(last -> findPeersWatchingSince(last).noneMatch(peer -> reportsLoss(peer, beat)));
  }

  /**
   * Returns the time of the owner's last known heartbeat if the next one is overdue or malformed,
   * and no peer could report that. The owner need not count as silent yet.
   */
  Optional<Instant> findStartOfOngoingSilence() {
    return Optional.ofNullable(lastBeat())
        .filter(beat -> Liveness.hasOldTimestamp(stored(), beat, now()))
        .map(this::timeOfLast)
        .or(this::findLastHeardIfOverwritten)
        .filter(last -> !isWatchedSince(last));
  }

  private Optional<Instant> findLastHeardIfOverwritten() {
    return Optional.ofNullable(assignment().owner())
        .filter(owner -> evidence.readings().get(owner) instanceof NodeReading.Malformed)
        .map(owner -> stored().node(owner).lastBeat())
        .map(OwnerFault::timeOf);
  }

  private Instant timeOfLast(Beat beat) {
    LastBeat recorded = stored().node(beat.node()).lastBeat();
    return recorded == null ? now() : limitClockError(beat.sent(), recorded);
  }

  /** Returns the owner's reboot, if this evaluation is the first to see the new boot. */
  Optional<Cause> findNewReboot() {
    return liveness
        .heartbeatOf(assignment().owner())
        .filter(this::hasRebooted)
        .filter(beat -> {
          LastBeat recorded = stored().node(beat.node()).lastBeat();
          return recorded != null && assignment().ordersStart(beat.node(), recorded.boot());
        })
        .map(beat -> new Cause.NodeRebooted(beat.node()));
  }

  /**
   * Returns when the controller last heard the owner, if its heartbeats have failed for a while
   * since. A fault that it reports now may have begun at any time in between.
   */
  Optional<Instant> findStartOfFailedHeartbeats() {
    return findLastHeardIf((beat, _) -> {
      NodeRecord node = stored().node(beat.node());
      // An owner that loses only the store's replies fences itself, and may trigger no evaluation.
      return node.isFirstAfterGap(beat) || (hasFencedItself(beat) && node.selfFenced() == null);
    });
  }

  /**
   * Returns when the controller last heard the owner, if the owner has since been silent for a
   * whole timeout, and no peer could report that. For example, it was paused between two scheduled
   * runs while the backup was off.
   */
  Optional<Instant> findStartOfUnnoticedSilence() {
    // A new beacon cannot tell when the old one stopped. Trust any peer that reports now, because
    // an upgrade restarts all beacons within moments.
    return findLastHeardIf(this::wasSilent)
        .filter(last -> !isWatchedSince(last))
        .or(() -> findLastHeardIf(this::mayHaveHadNoBeacon).filter(_ -> !isWatchedSince(now())));
  }

  /** Returns whether the owner's beacon started at least a timeout after the recorded heartbeat. */
  private boolean mayHaveHadNoBeacon(Beat beat, LastBeat recorded) {
    Instant sent = recorded.sent();
    return sent != null
        && Duration.between(sent, beat.sent().minus(beat.beaconUptime()))
                .compareTo(decided.beatTimingOf(beat.node()).timeout())
            >= 0;
  }

  private Optional<Instant> findLastHeardIf(BiPredicate<Beat, LastBeat> condition) {
    Beat beat = liveness.heartbeatOf(assignment().owner()).orElse(null);
    LastBeat recorded = beat == null ? null : stored().node(beat.node()).lastBeat();
    return beat == null || recorded == null || isSilent() || hasRebooted(beat)
        ? Optional.empty()
        : Optional.of(recorded).filter(last -> condition.test(beat, last)).map(OwnerFault::timeOf);
  }

  /** Returns whether a timeout's worth of heartbeats has failed, or was never sent. */
  private boolean wasSilent(Beat beat, LastBeat recorded) {
    BeatSpec timing = decided.beatTimingOf(beat.node());
    Long firstFailed = beat.beacon().firstFailedBeat();
    if (firstFailed != null && stored().node(beat.node()).isFirstAfterGap(beat)) {
      return beat.sequence() - firstFailed >= timing.timeout().dividedBy(timing.interval());
    }
    // A node sends fewer heartbeats only while the link to all its peers is up.
    boolean hadPeer =
        stored().nodes().values().stream()
                .filter(node -> node.presence() == NodeRecord.Presence.ONLINE)
                .count()
            > 1;
    Duration interval = hadPeer ? timing.interval().plus(timing.quietDelay()) : timing.interval();
    Instant sent = recorded.sent();
    return sent != null
        && recorded.boot().equals(beat.boot())
        && beat.sequence() > recorded.sequence()
        && Duration.between(sent, beat.sent()).minus(timing.timeout()).dividedBy(interval)
            >= beat.sequence() - recorded.sequence();
  }

  Fate fate() {
    Beat beat = lastBeat();
    if (beat != null && liveness.isAlive(beat.node()) && !isSilent()) {
      return hasRebooted(beat) || hasFencedItself(beat)
          ? Fate.LOST_THE_GROUP
          : Fate.MAY_HAVE_SERVED;
    }
    return decided.group(group.name()).epoch() == assignment().epoch()
        ? Fate.STILL_UNHEARD
        : Fate.LOST_THE_GROUP;
  }

  /** Returns when a recorded heartbeat was sent, which can be well before it was first seen. */
  static Instant timeOf(LastBeat recorded) {
    Instant sent = recorded.sent();
    return sent == null || sent.isAfter(recorded.since())
        ? recorded.since()
        : limitClockError(sent, recorded);
  }

  /**
   * Returns a heartbeat's timestamp, or a later time if the node's clock must be behind. An
   * evaluation stores each heartbeat that stays the last within two scheduled runs.
   */
  private static Instant limitClockError(Instant sent, LastBeat recorded) {
    return Collections.max(List.of(sent, recorded.since().minus(Schedule.TWO_RUNS)));
  }

  private boolean isSilent() {
    return switch (liveness.verdictOf(assignment().owner())) {
      case LivenessVerdict.Unreachable _, LivenessVerdict.Suspect _ -> true;
      case LivenessVerdict.Alive(Beat beat, _) -> decided.node(beat.node()).isInDoubt(beat);
      case null, default -> false;
    };
  }

  /**
   * Returns whether another node has been reporting from a time until now, and so would miss the
   * owner.
   */
  private boolean isWatchedSince(Instant since) {
    return findPeersWatchingSince(since)
        .anyMatch(peer -> !Liveness.isNextHeartbeatOverdue(evidence, peer));
  }

  /**
   * Returns the last heartbeats of the other nodes that have watched without a break since a time.
   * A beacon that started later measures a silence only from its own start.
   */
  private Stream<Beat> findPeersWatchingSince(Instant since) {
    return liveness
        .heartbeats()
        .filter(beat -> stored().hold() == null && !beat.node().equals(assignment().owner()))
        .filter(beat -> beat.beaconUptime().compareTo(Duration.between(since, now())) >= 0)
        .filter(beat -> {
          NodeRecord peer = stored().node(beat.node());
          LastBeat recorded = peer.lastBeat();
          return liveness.isAlive(beat.node())
              && peer.presence() == NodeRecord.Presence.ONLINE
              && recorded != null
              && recorded.boot().equals(beat.boot())
              && !decided.node(beat.node()).isInDoubt(beat)
              && !peer.isFirstAfterGap(beat);
        });
  }

  /** Returns whether a peer reports the owner. In a larger cluster, only some nodes watch it. */
  private static boolean reportsLoss(Beat peer, Beat owner) {
    return peer.missed().stream().anyMatch(missed -> missed.node().equals(owner.node()))
        || (peer.link() != null && LOST_LINK.contains(peer.link().state(owner.node())));
  }

  private boolean hasRebooted(Beat beat) {
    return !beat.boot().equals(assignment().ownerBoot());
  }

  private boolean hasFencedItself(Beat beat) {
    return beat.beacon().isSelfFenced() && decided.spec().needsFencing(group);
  }

  private @Nullable Beat lastBeat() {
    LivenessVerdict verdict = liveness.verdictOf(assignment().owner());
    return verdict == null ? null : verdict.lastBeat().orElse(null);
  }

  private Assignment assignment() {
    return stored().group(group.name());
  }

  private ClusterRecord stored() {
    return evidence.record();
  }

  private Instant now() {
    return evidence.now();
  }
}
