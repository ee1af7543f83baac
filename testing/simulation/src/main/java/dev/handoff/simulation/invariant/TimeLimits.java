package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Computes from a spec how long Handoff may take to fail over, to send an alert, and to recover
 * after faults. The limits are worst cases in which every timeout runs out. internals/invariants.md
 * gives the formulas under invariants 11 and 15.
 */
public final class TimeLimits {

  /** The time between two scheduled evaluations. */
  public static final Duration SCHEDULE_INTERVAL = Duration.ofMinutes(1);

  /**
   * The extra time that a handover gets while the cloud is slow, and needs up to nine seconds for
   * each API call.
   */
  public static final Duration SLOW_CLOUD_ALLOWANCE = Duration.ofMinutes(2);

  /**
   * The longest duration of an evaluation (20 s), plus that of a cloud call that is still in flight
   * when the evaluation ends (11 s).
   */
  private static final Duration MAX_EVALUATION_TIME = Duration.ofSeconds(20).plusSeconds(11);

  /**
   * The longest time from a commit until its alerts are delivered. If the evaluation that committed
   * them dies, the next scheduled evaluation sends them.
   */
  public static final Duration MAX_ALERT_DELIVERY_TIME =
      SCHEDULE_INTERVAL.plus(MAX_EVALUATION_TIME);

  /**
   * The extra time that the controller gives a node to report a start or stop, on top of the node's
   * own timeouts.
   */
  private static final Duration REPORT_GRACE = Duration.ofSeconds(2);

  /**
   * How long the controller assumes that a cloud call can still take effect after it has timed out.
   */
  private static final Duration LATE_CALL_WINDOW = Duration.ofSeconds(13);

  private TimeLimits() {}

  /**
   * Returns the time that scheduled evaluations need to declare a node unreachable if no peer
   * reports the node. The first evaluation sees the last heartbeat. The second finds that the
   * heartbeat has not changed for one timeout, and waits for another timeout to confirm that. With
   * a peer link, the controller waits for a third timeout, until the node's lease has expired.
   */
  static Duration unreachableDetectionTime(ClusterSpec spec) {
    return spec.beat()
        .timeout()
        .plus(spec.beat().quietDelay())
        .multipliedBy(spec.beat().link() == null ? 2 : 3)
        .plus(spec.beat().interval())
        .plus(SCHEDULE_INTERVAL.multipliedBy(2));
  }

  /**
   * Returns the longest time until Handoff detects a failure of the group. This is the time of the
   * slowest monitor, or the time to confirm that heartbeats have stopped, whichever is longer.
   */
  private static Duration failureDetectionTime(ClusterSpec spec, GroupSpec group) {
    BeatSpec beat = spec.beat();
    Duration heartbeatLossTime =
        beat.timeout().plus(beat.quietDelay()).multipliedBy(2).plus(beat.interval());
    return group.services().stream()
        .flatMap(service -> service.monitors().stream())
        .map(TimeLimits::failureDetectionTime)
        .reduce(heartbeatLossTime, (one, other) -> one.compareTo(other) < 0 ? other : one);
  }

  private static Duration failureDetectionTime(Monitor monitor) {
    int checks = monitor.retry() == null ? 1 : monitor.retry().fall();
    return monitor.interval().plus(monitor.timeout().multipliedBy(checks));
  }

  /**
   * Returns how far the ends of a recorded outage may be from the true ones: the detection time of
   * the group's slowest check, plus one heartbeat interval.
   */
  public static Duration recordTolerance(ClusterSpec spec, GroupSpec group) {
    BeatSpec beat = spec.beat();
    Stream<Duration> checks =
        Stream.concat(
            group.services().stream()
                .flatMap(service -> service.monitors().stream())
                .map(Monitor::maxDetectionTime),
            Stream.ofNullable(group.outside()).map(OutsideCheck::maxDetectionTime));
    return checks
        .reduce(beat.timeout().plus(beat.quietDelay()), BinaryOperator.maxBy(Duration::compareTo))
        .plus(beat.interval());
  }

  /** Returns the longest permitted time from the start of an outage to its critical alert. */
  static Duration alertLimit(ClusterSpec spec, GroupSpec group) {
    return failureDetectionTime(spec, group).plus(SCHEDULE_INTERVAL.multipliedBy(2));
  }

  /**
   * Returns the longest permitted downtime if at least one node works, whatever is wrong with the
   * other nodes.
   *
   * <p>The limit lets Handoff try every node, and lets each node use its full stop and start
   * timeouts. If the group has an {@code order} constraint, the timeouts of the other ordered
   * groups are added. One step may have to wait for the next scheduled evaluation, and fencing may
   * have to wait for another one.
   */
  static Duration failoverLimit(ClusterSpec spec, GroupSpec group) {
    return failoverLimit(spec, group, spec.nodes().size());
  }

  /** Returns the same limit as {@link #failoverLimit}, but for trying only one node. */
  static Duration singleAttemptLimit(ClusterSpec spec, GroupSpec group) {
    return failoverLimit(spec, group, 1);
  }

  private static Duration failoverLimit(ClusterSpec spec, GroupSpec group, int nodesToTry) {
    Duration reportingTime =
        spec.beat().interval().multipliedBy(2).plus(REPORT_GRACE).multipliedBy(2);
    Duration timePerNode =
        spec.groups().stream()
            .filter(other ->
                other.equals(group)
                    || (hasOrderConstraint(spec, group) && hasOrderConstraint(spec, other)))
            .map(other -> other.stopTime().plus(other.startTime()).plus(reportingTime))
            .reduce(Duration.ZERO, Duration::plus);
    return failureDetectionTime(spec, group)
        .plus(timePerNode.multipliedBy(nodesToTry))
        .plus(SCHEDULE_INTERVAL.multipliedBy(spec.fence() == Fencing.NONE ? 1 : 2));
  }

  private static boolean hasOrderConstraint(ClusterSpec spec, GroupSpec group) {
    return spec.constraints().stream()
        .anyMatch(constraint ->
            constraint instanceof Constraint.Order order
                && (order.first().equals(group.name()) || order.then().equals(group.name())));
  }

  /**
   * Returns the longer of the alert limit and the failover limit of the spec's first group. A fault
   * must last at least this long to reveal a missing alert or a missing failover.
   */
  public static Duration longestOutageLimit(ClusterSpec spec) {
    GroupSpec group = spec.groups().getFirst();
    return Collections.max(List.of(alertLimit(spec, group), failoverLimit(spec, group)));
  }

  /**
   * Returns the longest duration of one handover, assuming that each phase has to wait for the next
   * scheduled evaluation.
   */
  static Duration handoverLimit(ClusterSpec spec, GroupSpec group) {
    Duration timeToReport = spec.beat().interval().multipliedBy(2).plus(REPORT_GRACE);
    return group
        .stopTime()
        .plus(timeToReport)
        .plus(SCHEDULE_INTERVAL)
        .plus(LATE_CALL_WINDOW)
        .plus(MAX_EVALUATION_TIME)
        .plus(SCHEDULE_INTERVAL)
        .plus(group.startTime())
        .plus(timeToReport)
        .plus(SCHEDULE_INTERVAL);
  }

  /**
   * Returns the longest permitted time from the end of all faults until every group that has an
   * eligible node is running. The limit adds up these steps: the heartbeat timeout that nodes get
   * after a hold, the detection of an unreachable node, an interrupted handover that fails, a
   * second handover, the return of routes from their fallback gateways, and one last evaluation.
   */
  public static Duration recoveryLimit(ClusterSpec spec) {
    Duration longestHandover =
        spec.groups().stream()
            .map(group -> handoverLimit(spec, group))
            .max(Duration::compareTo)
            .orElse(Duration.ZERO);
    return spec.beat()
        .timeout()
        .plus(unreachableDetectionTime(spec))
        .plus(longestHandover.multipliedBy(2))
        .plus(timeAtFallbackGateway(spec))
        .plus(MAX_EVALUATION_TIME);
  }

  /**
   * Returns how long a route may stay at its fallback gateway, or zero if no route has one. The
   * route waits for a minute after the last failure and for a minute of probation, and each wait
   * may end just after a scheduled evaluation. The move limit can add one {@code limits.window}.
   */
  private static Duration timeAtFallbackGateway(ClusterSpec spec) {
    return spec.groups().stream().allMatch(group -> group.fallbackRoutes().isEmpty())
        ? Duration.ZERO
        : SCHEDULE_INTERVAL.multipliedBy(4).plus(spec.limits().window());
  }
}
