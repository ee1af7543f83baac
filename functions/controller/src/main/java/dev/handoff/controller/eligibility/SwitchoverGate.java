package dev.handoff.controller.eligibility;

import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.events.text.Durations;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The level of readiness that a node must show before a working group is switched over to it. A
 * failover has no such requirement and may try any eligible node, because the group is already
 * down.
 *
 * <p>A switchover is a planned move of a working group. It passes through these stages, each of
 * which can cancel it:
 *
 * <ol>
 *   <li>Consent: {@code LastServerGuard} refuses a command that would stop the last node that
 *       serves the group, unless the operator has agreed.
 *   <li>Readiness: {@code SwitchoverTargets} lets placement choose only a node that has passed this
 *       gate.
 *   <li>Dry run: {@code SwitchoverDryRun} delays the handover until the cloud has confirmed that it
 *       would move each address.
 *   <li>Move: if the cloud fails the dry run or the move, {@code FailedSwitchovers} pins the group
 *       to its previous owner, and {@code PinnedGroups} makes placement keep it there.
 *   <li>Verification: {@code SwitchoverProbation} rolls the switchover back if {@code
 *       NewOwnerHealth} finds that the new owner has failed its {@code Probation}.
 * </ol>
 */
public enum SwitchoverGate {
  /**
   * Requires that the target node has checked, since it booted, that it could run each service.
   * This level applies to a manual move, and to a move away from an owner that fails a probe or the
   * outside check.
   */
  INSPECTED,
  /**
   * Requires {@link #INSPECTED}, and that no takeover has failed on the target node within {@code
   * limits.window}. This level applies when the cloud is about to terminate the owner, because a
   * longer wait would only end in a failover to the same target.
   */
  NOT_FAILED,

  /**
   * The strictest level, which applies to moves that are not urgent, such as a failback. In
   * addition to {@link #NOT_FAILED}, it requires that:
   *
   * <ul>
   *   <li>any failed switchover to the target node, or manual move during maintenance, has been
   *       cleared;
   *   <li>the target node has been ready for {@code limits.failback-delay};
   *   <li>the target node passes the outside check, if that check applies to backups.
   * </ul>
   */
  STEADY;

  /**
   * Returns whether the node's heartbeat shows that the node has inspected each service and is
   * ready to take over. This must stay true for the whole {@code limits.failback-delay} before a
   * failback starts.
   */
  public static boolean isReady(Eligibility target) {
    return target.findUninspectedService().isEmpty()
        && target.obstacles().stream().noneMatch(Obstacle::comesFromHeartbeat);
  }

  /**
   * Returns a sentence that describes the first requirement that the target node does not meet, or
   * empty if the switchover may start.
   */
  public Optional<String> describeUnmetRequirement(Eligibility target, Instant now) {
    String name = target.beat().node();
    return target.obstacles().stream()
        .findFirst()
        .map(obstacle -> name + " cannot take it: " + obstacle.reason())
        .or(() ->
            target
                .findServiceFailingNewMonitor()
                .map(service -> "%s is unproven on %s".formatted(service, name)))
        .or(() ->
            target.findUninspectedService().map(service -> name + " has yet to inspect " + service))
        .or(() ->
            this == INSPECTED ? Optional.empty() : describeWaitAfterFailedTakeover(target, now))
        .or(() -> this == STEADY ? describeWaitForCleanup(target) : Optional.empty())
        .or(() -> this == STEADY ? describeWaitToReachOwner(target) : Optional.empty())
        .or(() -> this == STEADY ? describeWaitForFailbackDelay(target, now) : Optional.empty())
        .or(() -> this == STEADY ? target.whyOutsideCheckIsPending() : Optional.empty());
  }

  private Optional<String> describeWaitAfterFailedTakeover(Eligibility target, Instant now) {
    String name = target.beat().node();
    String group = target.group().name();
    TakeoverReadiness.FailedTakeover failedTakeover =
        target.record().node(name).readiness(group).failedTakeover();
    if (failedTakeover == null) {
      return Optional.empty();
    }
    String prefix = "the last attempt on %s failed, so the next one waits ".formatted(name);
    String cleanup = "for 'handoff cleanup %s %s'".formatted(group, name);
    if (this == STEADY && failedTakeover.inSwitchover()) {
      return Optional.of(prefix + cleanup);
    }
    return Optional.of(failedTakeover.at().plus(target.record().spec().limits().window()))
        .filter(now::isBefore)
        .map(until -> prefix + "until " + TimeText.formatTimestamp(until) + ", or " + cleanup);
  }

  private static Optional<String> describeWaitForCleanup(Eligibility target) {
    String group = target.group().name();
    return target.record().node(target.beat().node()).readiness(group).awaitsCleanup()
        ? Optional.of(
            "%1$s was moved manually during maintenance, so a failback waits for 'handoff cleanup %1$s'"
                .formatted(group))
        : Optional.empty();
  }

  /**
   * Returns a reason to wait if the target is a previous owner that failed the outside check and
   * still cannot reach the current owner, or empty otherwise. The same fault may still block the
   * target's clients, even after a reboot.
   */
  private static Optional<String> describeWaitToReachOwner(Eligibility target) {
    return OutsideResult.disputingNode(target.record(), target.group().name())
        .filter(target.beat().node()::equals)
        .map(name -> name + " has yet to reach the owner with its outside-check");
  }

  private static Optional<String> describeWaitForFailbackDelay(Eligibility target, Instant now) {
    Duration delay = target.record().spec().limits().failbackDelay();
    NodeRecord nodeRecord = target.record().node(target.beat().node());
    Instant readySince =
        Objects.requireNonNullElse(nodeRecord.readiness(target.group().name()).readySince(), now);
    // Restart the failback delay at each service failure. Readiness alone is not enough, because a
    // service that crashes after each start may happen to be up at every evaluation.
    Stream<Instant> failureTimes =
        target.group().services().stream()
            .flatMap(service -> Stream.ofNullable(nodeRecord.failures(service.name()).last()));
    Instant stableSince =
        Stream.concat(Stream.of(readySince), failureTimes)
            .max(Comparator.naturalOrder())
            .orElseThrow();
    return delay.isPositive() && now.isBefore(stableSince.plus(delay))
        ? Optional.of(
            "%s has to be ready for %s first (limits.failback-delay)"
                .formatted(target.beat().node(), Durations.format(delay)))
        : Optional.empty();
  }
}
