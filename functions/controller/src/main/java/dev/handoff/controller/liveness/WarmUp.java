package dev.handoff.controller.liveness;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Guess;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Decides whether an owner fails the outside check only because its program is still getting ready,
 * although it passes its monitors. A move would then only repeat the start on another node. A
 * service that runs everywhere gets no such time, because the backup's copy is ready.
 */
public record WarmUp(ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {

  /**
   * Returns whether only a warm-up keeps some group on an owner that has begun to fail the check.
   * The end of that time changes no report, so the nodes must keep invoking the controller.
   */
  public static boolean delaysAMove(ClusterRecord record) {
    return record.spec().groups().stream().anyMatch(group -> delaysMoveOf(record, group));
  }

  private static boolean delaysMoveOf(ClusterRecord record, GroupSpec group) {
    OutsideCheck check = group.outside();
    String owner = record.group(group.name()).owner();
    return check != null
        && check.onFail() == OutsideCheck.OnFail.MOVE
        && owner != null
        && OutsideResult.of(record, group, owner)
            .filter(result -> result.passedInTurn() && result.failingSince() != null)
            .map(OutsideResult::finding)
            .filter(finding -> !finding.evicts())
            .isPresent()
        && !RuntimeConstraints.has(record, Kind.OUTSIDE_CHECK_FAILED, group.name(), owner);
  }

  /**
   * Returns whether an owner that has not passed the check since it got the group may still do so,
   * because the move or a restart was recent. A node that got the group on a guess is not given
   * this time, because the guess may have taken the group from an owner that served.
   */
  boolean mayStillPassFirstCheck() {
    Guess guess = assignment().guess();
    Instant move = assignment().lastMove();
    boolean hasJustMoved =
        move != null && !move.isAfter(now) && now.isBefore(move.plus(group.restartTime()));
    return group.hasExclusiveProgram()
        && (guess == null || !guess.to().equals(assignment().owner()))
        && (hasJustMoved || recentStarts().findAny().isPresent());
  }

  /**
   * Returns whether a failure on an owner that has passed before began with a recent restart. A
   * failure that began later shows that the program had already answered.
   */
  boolean explainsFailure(OutsideCheck check, Instant failingSince) {
    Duration timeToNotice = record.spec().beat().timeToReport(check.maxDetectionTime());
    return recentStarts().anyMatch(start -> failingSince.isBefore(start.plus(timeToNotice)));
  }

  /** Returns when the owner's programs came up, for those within their start timeout. */
  private Stream<Instant> recentStarts() {
    return liveness.heartbeatOf(assignment().owner()).stream().flatMap(this::recentStartsOn);
  }

  private Stream<Instant> recentStartsOn(Beat owner) {
    return group.exclusivePrograms().stream()
        .filter(service -> !group.isOptional(service.name()))
        .flatMap(service ->
            Stream.ofNullable(owner.beacon().upFor().get(service.name()))
                .filter(upFor -> upFor.compareTo(service.startTimeout()) < 0))
        .map(now::minus);
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
