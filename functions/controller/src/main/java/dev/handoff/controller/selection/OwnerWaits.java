package dev.handoff.controller.selection;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OwnerWait;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Notice;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Delays the failover of a group at the move limit: <em>a move must be worth its cost</em>. If the
 * owner is unreachable or fails a probe, the group waits for as long as its last start took,
 * because a fault that passes sooner costs clients less than the move would.
 *
 * <p>For example, both nodes pause for 3 s a minute, and the server needs 15 s to start. Each
 * failover would cost a start, and end on a node that is no better.
 *
 * @param choices the results of placement, by group name
 */
public record OwnerWaits(
    ClusterRecord record,
    Map<String, PlacementDecision> choices,
    ClusterLiveness liveness,
    Instant now) {

  /**
   * How long an owner may be unreachable before the wait ends. Of the 45 s that are promised after
   * its death, this leaves 15 s for the start, and 15 s for a slow address move and the rest.
   */
  private static final Duration MAX_TIME_UNREACHABLE = Duration.ofSeconds(15);

  /**
   * How long a probe may fail before the wait ends. It is longer, because a recovery shows only
   * after the probe's next run and its {@code dampen}, which together take 15 s by default.
   */
  private static final Duration MAX_PROBE_FAILURE = Duration.ofSeconds(20);

  /** How long a backup must have been ready to show that it does not share the owner's faults. */
  private static final Duration STABLE_BACKUP_TIME = Duration.ofMinutes(10);

  /** Returns the record in which each group's {@link OwnerWait} has begun, continued or ended. */
  public ClusterRecord updateWaits() {
    return record.withEachGroup(
        group -> assignmentOf(group).withOwnerWait(findWaitWithTiedGroups(group).orElse(null)));
  }

  /**
   * Returns the wait of a group that placement has taken from its owner. Groups that constraints
   * tie together must begin their handovers in the same commit, so they share the longest of their
   * waits, and do not wait at all if one of them cannot.
   */
  private Optional<OwnerWait> findWaitWithTiedGroups(GroupSpec group) {
    if (!isLeaving(group) || !mayWait(group)) {
      return Optional.empty();
    }
    List<GroupSpec> tied = record.spec().groupsTiedTo(group);
    List<GroupSpec> leaving = tied.stream().filter(this::isLeaving).toList();
    return leaving.stream().allMatch(this::mayWait)
            && tied.stream().noneMatch(this::isBetweenOwners)
        ? leaving.stream()
            .flatMap(each -> findOwnWait(each).stream())
            .max(Comparator.comparing(OwnerWait::until))
        : Optional.empty();
  }

  /**
   * Returns the stored wait or a new one, or empty if the group itself has no reason to wait. A
   * stored end that lies too far ahead is replaced, because a wrong clock must have written it.
   */
  private Optional<OwnerWait> findOwnWait(GroupSpec group) {
    Instant faultSince = findFaultStart(group).orElse(null);
    if (faultSince == null) {
      return Optional.empty();
    }
    Duration maxAge =
        choiceFor(group).cause() instanceof Cause.NodeUnreachable
            ? MAX_TIME_UNREACHABLE
            : MAX_PROBE_FAILURE;
    OwnerWait stored = assignmentOf(group).ownerWait();
    if (stored != null && !stored.until().isAfter(now.plus(maxAge))) {
      return Optional.of(stored);
    }
    Instant until = Collections.min(List.of(now.plus(costOfStart(group)), faultSince.plus(maxAge)));
    return until.isAfter(now) ? Optional.of(new OwnerWait(faultSince, until)) : Optional.empty();
  }

  /** Returns how long the group's last start took, or its current one if that is longer already. */
  private Duration costOfStart(GroupSpec group) {
    Assignment assignment = assignmentOf(group);
    Duration last = Objects.requireNonNullElse(assignment.lastStartTook(), Duration.ZERO);
    return assignment.phase() instanceof Phase.Starting starting
        ? Collections.max(List.of(last, Duration.between(starting.moved(), now)))
        : last;
  }

  /**
   * Returns since when the owner is known to have been unreachable or to have failed a probe, or
   * empty if the group leaves it for another reason.
   */
  private Optional<Instant> findFaultStart(GroupSpec group) {
    if (liveness.verdictOf(assignmentOf(group).owner())
        instanceof LivenessVerdict.Unreachable unreachable) {
      // The peer may have watched only the end of the fault, for example after its own reboot. So
      // also consider when the owner's next heartbeat was due.
      Stream<Instant> beatDue = unreachable.lastBeat().map(this::nextHeartbeatDue).stream();
      return Stream.concat(beatDue, Stream.of(now.minus(unreachable.unreachableFor())))
          .min(Comparator.naturalOrder());
    }
    // The probe may have failed for long, if it has failed on the other nodes too until now.
    Instant reportedAt =
        ActiveWarning.find(record, WarningKind.PROBE_FAILS, group.name())
            .map(ActiveWarning::since)
            .filter(now::isAfter)
            .orElse(now);
    return choiceFor(group).cause() instanceof Cause.BetterNode better
        ? record.spec().probes().stream()
            .filter(probe -> probe.name().equals(better.probe()))
            .map(probe -> reportedAt.minus(probe.timing().dampen()))
            .findFirst()
        : Optional.empty();
  }

  private Instant nextHeartbeatDue(Beat last) {
    BeatSpec timing = record.beatTimingOf(last.node());
    return last.sent().plus(timing.interval()).plus(last.quietDelay(timing));
  }

  /** Returns whether the group is at the move limit, and would stay if its owner recovered. */
  private boolean mayWait(GroupSpec group) {
    Assignment assignment = assignmentOf(group);
    String owner = assignment.owner();
    String target = choiceFor(group).node();
    Cause cause = choiceFor(group).cause();
    Limits limits = record.spec().limits();
    return owner != null
        && assignment.countMovesSince(now.minus(limits.window())) >= limits.maxMoves()
        && (cause instanceof Cause.NodeUnreachable || cause instanceof Cause.BetterNode)
        && target != null
        && !hasStableBackup(group, target)
        && record.spec().followedBy(group.name()).isEmpty()
        && !assignment.isOnProbation()
        && !Eligibility.isExcludedBySpecOrOperator(record, group, owner)
        && !hasAnnouncedItsEnd(group, owner)
        && !(record.spec().needsFencing(group) && isBeingFenced(owner));
  }

  /**
   * Returns whether the backup has had no fault for a while. One move then probably ends the
   * outages, whereas waiting would let them go on.
   */
  private boolean hasStableBackup(GroupSpec group, String backup) {
    Instant readySince = record.node(backup).readiness(group.name()).readySince();
    return readySince != null && !now.isBefore(readySince.plus(STABLE_BACKUP_TIME));
  }

  /**
   * Returns whether the owner is about to be terminated or is shutting down. An owner with only
   * exclusive services shows its shutdown by stopping the group although it is ordered to run it.
   */
  private boolean hasAnnouncedItsEnd(GroupSpec group, String node) {
    var stopping =
        new GroupReport(group.name(), assignmentOf(group).epoch(), GroupReport.Progress.STOPPING);
    Notice notice = record.noticeOf(node);
    return (notice != null && notice.isFinal())
        || Optional.ofNullable(liveness.verdictOf(node))
            .flatMap(LivenessVerdict::lastBeat)
            .filter(beat -> beat.beacon().shuttingDown() || beat.groups().contains(stopping))
            .isPresent();
  }

  /**
   * Returns whether an unreachable node is due to be powered off, or has stopped the group by
   * self-fencing. The group then needs a start in any case, and waiting would only add to that.
   */
  private boolean isBeingFenced(String node) {
    return liveness.verdictOf(node) instanceof LivenessVerdict.Unreachable unreachable
        && ((record.spec().fence() != Fencing.NONE && !unreachable.isOnlyReportedLostByPeers())
            || (record.spec().selfFencing().action() != SelfFencing.Action.IGNORE
                && !unreachable.mayStillHoldLease()));
  }

  private boolean isLeaving(GroupSpec group) {
    return group.isManaged()
        && !Objects.equals(assignmentOf(group).owner(), choiceFor(group).node());
  }

  /** Returns whether a handover has taken the group or its addresses from the previous owner. */
  private boolean isBetweenOwners(GroupSpec group) {
    Assignment assignment = assignmentOf(group);
    return assignment.areAddressesMovingAhead()
        || (assignment.phase().handoverUnderWay() != null && !assignment.phase().ordersStart());
  }

  private PlacementDecision choiceFor(GroupSpec group) {
    return Objects.requireNonNull(choices.get(group.name()), group.name());
  }

  private Assignment assignmentOf(GroupSpec group) {
    return record.group(group.name());
  }
}
