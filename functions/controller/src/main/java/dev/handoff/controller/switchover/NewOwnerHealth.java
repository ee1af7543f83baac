package dev.handoff.controller.switchover;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.liveness.OutsideCheckUpdate;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Probation;
import dev.handoff.events.Beat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Determines whether the new owner after a switchover has passed or failed its {@link Probation}.
 *
 * @param node the new owner, or the next owner if the addresses are moving before the ownership
 *     changes
 */
record NewOwnerHealth(
    ClusterRecord record,
    GroupSpec group,
    String node,
    Probation probation,
    ClusterLiveness liveness,
    Instant now) {

  /**
   * A failure of the new owner.
   *
   * @param description a description of the failure for operators, which includes the node's name
   */
  record Failure(Instant startedAt, String description, Source source) {}

  /** How a failure was detected. This determines how long the group avoids the node. */
  enum Source {
    /** The group's outside check has failed against the node. */
    OUTSIDE_CHECK,
    /** The node has rebooted and is already sending heartbeats again. */
    NEW_BOOT,
    /** The node is unreachable, is shutting down, or has shut down. */
    NODE_DOWN,
    /** The cloud has refused to move an address to the node. */
    ADDRESS_REFUSED,
    /** A service has failed, or has not started in time. */
    SERVICE
  }

  /**
   * Returns whether the node has served until the end of its probation, and no outside check is
   * pending. The caller must first check that the node has not failed.
   */
  boolean hasPassedProbation() {
    return isAliveAfterProbationEnd() && !awaitsOutsideCheck();
  }

  /**
   * Returns whether the node had already passed its probation when the failure started, although no
   * evaluation had recorded the pass yet.
   */
  boolean hadPassedBefore(Failure failure) {
    Instant until = probation.until();
    return until != null && !failure.startedAt().isBefore(until) && !awaitsOutsideCheck();
  }

  /**
   * Returns the node's failure since the start of the switchover, or empty if the node has not
   * failed.
   */
  Optional<Failure> findFailure() {
    LivenessVerdict verdict = liveness.verdictOf(node);
    if (verdict instanceof LivenessVerdict.Unreachable unreachable) {
      Instant lostAt = now.minus(unreachable.unreachableFor());
      return Optional.of(new Failure(lostAt, node + " became unreachable", Source.NODE_DOWN));
    }
    if (verdict == null || verdict.isOffline() || verdict.isShuttingDown()) {
      // Date the failure back to the start of the shutdown, because the node sends its last
      // heartbeat only after its services have stopped.
      Duration shutdownDuration =
          Optional.ofNullable(verdict)
              .flatMap(LivenessVerdict::lastBeat)
              .map(beat -> beat.beacon().shutdownTook())
              .orElse(Duration.ZERO);
      return Optional.of(
          new Failure(now.minus(shutdownDuration), node + " shut down", Source.NODE_DOWN));
    }
    // Report a refused address move only if this node replaces an earlier target that has failed.
    // FailedSwitchovers handles a refusal for the first target, by keeping the group on its
    // previous owner.
    if (assignment().phase() instanceof Phase.Moving moving
        && moving.refusal() != null
        && probation.failedOn() != null
        && node.equals(assignment().destination())) {
      return Optional.of(
          new Failure(now, "the cloud refused the move to " + node, Source.ADDRESS_REFUSED));
    }
    return verdict
        .heartbeatIfReachable()
        .flatMap(beat -> findServiceFailure(beat).or(() -> findOwnerFailure(beat)));
  }

  private Optional<Failure> findServiceFailure(Beat beat) {
    for (Service service : group.services()) {
      NodeRecord.Failures failures = record.node(node).failures(service.name());
      Instant last = failures.last();
      if (group.requiresResource(service.name())
          && last != null
          && last.isAfter(probation.since())
          && !isRetryableStartFailure(service, failures.count(), last)) {
        Duration detectionDelay =
            beat.resource(service.name()).map(ResourceReport::detectionDelay).orElse(Duration.ZERO);
        String detail = Objects.requireNonNullElse(failures.detail(), "no reason given");
        return createServiceFailure(
            last.minus(detectionDelay),
            "%s failed on %s: %s".formatted(service.name(), node, detail));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the failure is a failed start that the node may retry, because the spec has
   * {@code start-failure-is-fatal: false} and the migration threshold has not been reached.
   */
  private boolean isRetryableStartFailure(Service service, int failCount, Instant lastFailureAt) {
    Instant until = probation.until();
    return !record.spec().startFailureIsFatal()
        && (until == null || !lastFailureAt.isAfter(until.minus(Probation.LENGTH)))
        && !group.options(service.name()).meta().isAtThreshold(failCount);
  }

  /**
   * Returns whether the node may keep retrying a start after the start deadline, limited only by
   * the migration threshold. This is not allowed if the previous owner is on standby, because a
   * script may be waiting to shut that node down.
   */
  private boolean mayRetryBeyondDeadline() {
    return !record.spec().startFailureIsFatal() && !record.node(probation.from()).standby();
  }

  private Optional<Failure> findOwnerFailure(Beat beat) {
    if (!node.equals(assignment().owner())) {
      return Optional.empty();
    }
    if (!beat.boot().equals(assignment().ownerBoot())) {
      return Optional.of(new Failure(now, node + " rebooted", Source.NEW_BOOT));
    }
    boolean overdue =
        assignment().phase() instanceof Phase.Starting starting
            ? !now.isBefore(starting.deadline()) && !mayRetryBeyondDeadline()
            : isAliveAfterProbationEnd();
    if (overdue && !new Eligibility(record, group, beat).isServing()) {
      String limit =
          assignment().phase() instanceof Phase.Starting
              ? "within " + group.describeStartTime()
              : "in time";
      return createServiceFailure(probation.since(), node + " did not serve it " + limit);
    }
    return new OutsideCheckUpdate(record, group, liveness, now)
        .findingOnOwner()
        .map(found ->
            found.disputed() ? found.describeDispute(node) : "the outside-check fails on " + node)
        .map(phrase -> new Failure(probation.since(), phrase, Source.OUTSIDE_CHECK));
  }

  private static Optional<Failure> createServiceFailure(Instant startedAt, String description) {
    return Optional.of(new Failure(startedAt, description, Source.SERVICE));
  }

  /**
   * Returns whether the probation must wait for the outside check, because the check is failing or
   * has not had enough time to report a failure. If there is no result after that time, the wait
   * ends, because no node may be left to run the check. A check that has never passed on an owner
   * is ignored.
   */
  private boolean awaitsOutsideCheck() {
    OutsideCheck check = group.outside();
    if (check == null
        || !OutsideResult.countsOnOwners(record, group)
        || new OutsideCheckUpdate(record, group, liveness, now).isPassingOn(node)) {
      return false;
    }
    Instant servingSince = Objects.requireNonNull(probation.until()).minus(Probation.LENGTH);
    return record.node(node).readiness(group.name()).failingSince().isPresent()
        || now.isBefore(
            servingSince.plus(record.spec().beat().timeToReport(check.maxDetectionTime())));
  }

  private boolean isAliveAfterProbationEnd() {
    Instant probationEnd = probation.until();
    LastBeat last = record.node(node).lastBeat();
    if (probationEnd == null
        || last == null
        || last.since().isBefore(probationEnd)
        || !(liveness.verdictOf(node) instanceof LivenessVerdict.Alive alive)) {
      return false;
    }
    // Require a heartbeat that was sent after the probation ended. The time at which the controller
    // first saw a heartbeat is not always saved, so a dead node's last heartbeat can look new.
    // Because the node's clock may be behind, also accept a node that is still alive one heartbeat
    // timeout later.
    BeatSpec timing = record.beatTimingOf(node);
    return !alive.beat().sent().isBefore(probationEnd)
        || now.isAfter(probationEnd.plus(timing.timeout()).plus(timing.quietDelay()));
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
