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
 * What a node must have shown before a group that serves elsewhere is interrupted for it. A
 * failover needs none of this: it has nothing to lose, and may try any node without an obstacle.
 *
 * <p>A switchover is a planned move of a group that serves. It passes through these stages, each of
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
   * An operator asks for the move, or a probe fails on the owner and passes there. The node must
   * have inspected each service since its boot.
   */
  INSPECTED,
  /**
   * The cloud is about to take the owner away, so a wait would end in a failover to the same node.
   * In addition, no attempt may have failed there within {@code limits.window}.
   */
  NOT_FAILED,

  /**
   * Any other move, such as a failback. In addition, a failed switchover to the node or a manual
   * move in maintenance must have been cleared, the node must have been ready for {@code
   * failback-delay}, and an outside check that counts must pass there.
   */
  STEADY;

  /** Whether the node's beat shows now all that has to last for the failback delay. */
  public static boolean isReady(Eligibility target) {
    return target.findUninspectedService().isEmpty()
        && target.obstacles().stream().noneMatch(Obstacle::comesFromHeartbeat);
  }

  /** Returns what the node still has to show, as a sentence about it; empty: nothing. */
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

  /** A former owner that cannot reach its successor may still drop clients, even after a reboot. */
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
    // A service that crashes after each start may be up whenever an evaluation looks.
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
