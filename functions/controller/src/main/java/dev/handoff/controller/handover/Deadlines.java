package dev.handoff.controller.handover;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Probation;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The deadlines of a handover's stop, address move and start: <em>a clock runs only while the node
 * can act</em>. A missed deadline bans or fences a node, or undoes a switchover. The deadlines
 * therefore start again after maintenance, and after an outage of the state store.
 *
 * @param lateBound the longest time after which an unanswered call may still take effect
 */
public record Deadlines(ClusterRecord record, Duration lateBound, Instant now) {

  /**
   * The minimum time that a switchover waits for its addresses to move. {@code lateBound} alone can
   * be too short: for example, a busy API server needs 2 s to answer, although none of its calls
   * takes effect late.
   */
  private static final Duration MIN_MOVE_TIME = Duration.ofSeconds(10);

  /**
   * Returns the time by which the owner must report that the group has started, if it gets its
   * start order now.
   */
  Instant forStart(GroupSpec group, Assignment assignment) {
    BeatSpec timing = record.beatTimingOf(Objects.requireNonNull(assignment.owner()));
    return now.plus(timing.timeToReport(group.startTime()));
  }

  /**
   * Returns the time by which the nodes that may be running the group must report that they have
   * stopped it, if they get their backup orders now. A node that may still use a previous plan can
   * extend the deadline, because it may read its orders less often and have more to stop.
   */
  Instant forStop(GroupSpec group, Assignment assignment) {
    Duration longest = record.spec().beat().timeToReport(group.stopTime());
    for (String holder : assignment.holders().keySet()) {
      if (record.node(holder).formerPlans() != null) {
        FormerPlans plans = record.worstCasePlansOf(holder);
        longest = Collections.max(List.of(longest, plans.beat().timeToReport(plans.stopTime())));
      }
    }
    return now.plus(longest);
  }

  /**
   * Returns the time by which a switchover's addresses must have moved, if the first call is now.
   */
  Instant forMove() {
    return now.plus(Collections.max(List.of(MIN_MOVE_TIME, lateBound)));
  }

  /** Returns the record in which each unfinished phase of a handover has its whole time again. */
  public ClusterRecord restartAll() {
    return record.withEachGroup(group -> {
      Assignment assignment = record.group(group.name());
      return assignment.withPhase(
          switch (assignment.phase()) {
            case Phase.Releasing(Phase.Handover handover, _) ->
                new Phase.Releasing(handover, forStop(group, assignment));
            case Phase.Moving moving -> moving.withDeadlineReset(forMove());
            case Phase.Starting(Phase.Handover handover, Instant moved, _) ->
                new Phase.Starting(handover, moved, forStart(group, assignment));
            case Phase.Stopped _, Phase.Waiting _, Phase.Settled _, Phase.PartiallyActive _ ->
                assignment.phase();
          });
    });
  }

  /**
   * Returns the record with its deadlines restarted if the state store may just have been down.
   * That is the case if no node has a recent heartbeat, or if a node has got through after a gap.
   * Call this before the heartbeats are applied to the record.
   */
  public ClusterRecord restartAfterStoreOutage(ClusterLiveness liveness) {
    boolean mayHaveBeenDown =
        liveness.heartbeats().allMatch(beat -> Liveness.hasOldTimestamp(record, beat, now))
            || liveness
                .heartbeats()
                .anyMatch(beat -> record.node(beat.node()).isFirstAfterGap(beat));
    return mayHaveBeenDown
        ? new Deadlines(endProbationsOfSelfFencedOwners(liveness), lateBound, now).restartAll()
        : record;
  }

  /**
   * Returns the record without the probations of new owners that were serving until the outage made
   * them fence themselves. Their services need a new start, for which a probation is too short.
   */
  private ClusterRecord endProbationsOfSelfFencedOwners(ClusterLiveness liveness) {
    return record.withEachGroup(group -> {
      Assignment assignment = record.group(group.name());
      Probation probation = assignment.probation();
      return probation != null
              && probation.until() != null
              && record.spec().needsFencing(group)
              && liveness
                  .heartbeatOf(assignment.owner())
                  .filter(beat -> beat.beacon().isSelfFenced())
                  .isPresent()
          ? assignment.withProbation(probation.withEnd())
          : assignment;
    });
  }
}
