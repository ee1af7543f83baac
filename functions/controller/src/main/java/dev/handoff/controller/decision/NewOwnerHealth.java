package dev.handoff.controller.decision;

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
 * Judges whether a node has passed or failed its {@link Probation}.
 *
 * @param node the owner, or the node to which the addresses are going ahead
 */
record NewOwnerHealth(
    ClusterRecord record,
    GroupSpec group,
    String node,
    Probation probation,
    ClusterLiveness liveness,
    Instant now) {

  /**
   * A failure of the node.
   *
   * @param description what went wrong; it names the node
   */
  record Failure(Instant startedAt, String description, Source source) {}

  /** What has shown a failure. That decides for how long the group avoids the node. */
  enum Source {
    /** The outside check has a finding on the node. */
    OUTSIDE_CHECK,
    /** The node is already back from a reboot. */
    NEW_BOOT,
    /** Anything else. */
    OTHER
  }

  /** Returns whether a node without a failure has served for long enough, and has been checked. */
  boolean hasPassedProbation() {
    return isAliveAfterProbationEnd() && !awaitsOutsideCheck();
  }

  /** Returns whether a failure began after the probation, which no evaluation had ended yet. */
  boolean hadPassedBefore(Failure failure) {
    Instant until = probation.until();
    return until != null && !failure.startedAt().isBefore(until) && !awaitsOutsideCheck();
  }

  /** Returns how the node has failed since the switchover began; empty: it has not. */
  Optional<Failure> findFailure() {
    LivenessVerdict verdict = liveness.verdictOf(node);
    if (verdict instanceof LivenessVerdict.Unreachable unreachable) {
      return createFailure(now.minus(unreachable.unreachableFor()), node + " became unreachable");
    }
    if (verdict == null || verdict.isOffline() || verdict.isShuttingDown()) {
      // The last beat of a shutdown comes only when the services have stopped.
      Duration shutdownDuration =
          Optional.ofNullable(verdict)
              .flatMap(LivenessVerdict::lastBeat)
              .map(beat -> beat.beacon().shutdownTook())
              .orElse(Duration.ZERO);
      return createFailure(now.minus(shutdownDuration), node + " shut down");
    }
    // FailedSwitchovers has ended the probation if the cloud refused the first node. This is a
    // second
    // one.
    if (assignment().phase() instanceof Phase.Moving moving
        && moving.refusal() != null
        && probation.failedOn() != null
        && node.equals(assignment().destination())) {
      return createFailure(now, "the cloud refused the move to " + node);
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
        return createFailure(
            last.minus(detectionDelay),
            "%s failed on %s: %s".formatted(service.name(), node, detail));
      }
    }
    return Optional.empty();
  }

  /** With {@code start-failure-is-fatal: false}, the spec asks for more than one attempt. */
  private boolean isRetryableStartFailure(Service service, int failCount, Instant lastFailureAt) {
    Instant until = probation.until();
    return !record.spec().startFailureIsFatal()
        && (until == null || !lastFailureAt.isAfter(until.minus(Probation.LENGTH)))
        && !group.options(service.name()).meta().isAtThreshold(failCount);
  }

  /** The threshold limits those attempts, unless a script waits to shut the former owner down. */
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
      return createFailure(probation.since(), node + " did not serve it " + limit);
    }
    return new OutsideCheckUpdate(record, group, liveness, now)
        .findingOnOwner()
        .map(found ->
            found.disputed() ? found.describeDispute(node) : "the outside-check fails on " + node)
        .map(phrase -> new Failure(probation.since(), phrase, Source.OUTSIDE_CHECK));
  }

  private static Optional<Failure> createFailure(Instant startedAt, String description) {
    return Optional.of(new Failure(startedAt, description, Source.OTHER));
  }

  /**
   * Returns whether an outside check that counts is failing, or may still report a failure. If no
   * node has reported by then, there may be none left to run it.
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
    // A newer beat alone is not stored, so the last one of a dead node looks new to each
    // evaluation. If the node's clock is behind, it must have outlived a beat timeout instead.
    BeatSpec timing = record.beatTimingOf(node);
    return !alive.beat().sent().isBefore(probationEnd)
        || now.isAfter(probationEnd.plus(timing.timeout()).plus(timing.quietDelay()));
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
