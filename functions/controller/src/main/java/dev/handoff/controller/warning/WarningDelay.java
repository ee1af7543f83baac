package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Decides whether a condition has lasted long enough for its warning to be raised or repeated. */
record WarningDelay(ClusterRecord record, ClusterLiveness liveness, Instant now) {

  /** The interval at which an alert is repeated while its condition persists. */
  static final Duration REMINDER_INTERVAL = Duration.ofDays(1);

  /**
   * How much later {@code group-down} is raised while a start waits for a monitor that has never
   * passed. It equals the default start timeout, and is fixed so that a real hang is still reported
   * within three minutes.
   */
  private static final Duration UNPROVEN_MONITOR_GRACE = Duration.ofSeconds(60);

  /**
   * Returns whether an alert is due: the first one, the daily reminder, or one because the
   * condition has become more severe.
   *
   * @param warning the condition as it is now
   */
  boolean isAlertDue(ActiveWarning active, Warning warning) {
    if (active.raised() != null) {
      return warning.severity().compareTo(active.warning().severity()) > 0
          || !now.isBefore(active.raised().plus(REMINDER_INTERVAL));
    }
    Duration delay = delayBeforeFirstAlert(active, warning);
    return active.occurrences().size() >= warning.kind().definition().occurrences()
        && (delay.isZero() || !now.isBefore(active.since().plus(delay)));
  }

  /** Returns how long a condition must last before its first alert. */
  Duration delayBeforeFirstAlert(ActiveWarning active, Warning warning) {
    WarningDefinition definition = warning.kind().definition();
    return definition
        .delay(warning.mild() || active.isAnnounced())
        .plus(gracePeriodForRestart(warning))
        .plus(mayBeCausedByMistypedMonitor(warning) ? UNPROVEN_MONITOR_GRACE : Duration.ZERO);
  }

  /**
   * Returns whether a group counts as down only because its owner waits for a monitor that has
   * never passed. If the monitor is mistyped, that wait takes the whole start timeout although
   * clients are served. Returns false if a later service has to wait too, because clients need it.
   */
  private boolean mayBeCausedByMistypedMonitor(Warning warning) {
    if (warning.kind() != WarningKind.GROUP_DOWN) {
      return false;
    }
    GroupSpec group = record.spec().group(Objects.requireNonNull(warning.group())).orElse(null);
    Assignment assignment = record.group(warning.group());
    Beat beat = liveness.heartbeatOf(assignment.owner()).orElse(null);
    if (group == null || beat == null || !assignment.ordersStart(beat.node(), beat.boot())) {
      return false;
    }
    var eligibility = new Eligibility(record, group, beat);
    List<Service> notUp =
        group.withResources(RequiredResources.of(group)).services().stream()
            .filter(service -> !eligibility.isServiceUp(service))
            .toList();
    return !notUp.isEmpty()
        && notUp.stream().allMatch(service -> isStartingWithUnprovenMonitor(service, beat));
  }

  private boolean isStartingWithUnprovenMonitor(Service service, Beat beat) {
    return record.unproven().hasUnprovenMonitor(service.name())
        && beat.resource(service.name())
            .filter(report -> report.state() == ResourceReport.State.STARTING)
            .isPresent();
  }

  /**
   * Returns how long a restart of the warning's group may take, if an ordinary restart can cause
   * the warning's condition. Otherwise returns zero.
   */
  private Duration gracePeriodForRestart(Warning warning) {
    return Optional.ofNullable(warning.group())
        .filter(_ -> warning.kind().hasTrait(Trait.ALLOWS_A_RESTART))
        .flatMap(record.spec()::group)
        .map(group -> group.stopTime().plus(group.startTime()))
        .orElse(Duration.ZERO);
  }

  /**
   * Returns whether the operator already knows the cause of a condition, because an operator caused
   * it or another alert has reported it. The warning is then raised after a longer delay.
   */
  boolean isCauseKnownToOperator(Warning warning) {
    GroupSpec group =
        Optional.ofNullable(warning.group()).flatMap(record.spec()::group).orElse(null);
    if (warning.kind() == WarningKind.NEVER_PASSED) {
      return record.unproven().ranNowhere(Objects.requireNonNull(warning.resource()))
          && record.constraints().stream()
              .anyMatch(c ->
                  c.kind() == RuntimeConstraint.Kind.START_FAILED
                      && c.group().equals(warning.group()));
    }
    return warning.kind() == WarningKind.CANNOT_FAIL_OVER
        && group != null
        && record.spec().nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> !node.equals(record.group(group.name()).owner()))
            .allMatch(node -> operatorKnowsNodeIsIneligible(group, node));
  }

  /**
   * Returns whether the operator already knows that a node cannot take over a group, for example
   * because the node is offline, is on standby or has its own warning. A failure that caused a
   * failover is known from the failover's alert. A failure on a backup is not known, because it has
   * no alert of its own.
   */
  private boolean operatorKnowsNodeIsIneligible(GroupSpec group, String node) {
    Beat beat = liveness.heartbeatOf(node).orElse(null);
    if (beat == null
        || record.isIdleWhileJoiningOrLeaving(node)
        || record.warnings().stream()
            .map(ActiveWarning::warning)
            // Ignore cannot-restart, cannot-stop, flapping and a probe that cannot run (which
            // belongs to no group), because a node with these warnings may still take over.
            .filter(other -> other.kind() != WarningKind.CHECK_UNAVAILABLE || other.group() != null)
            .filter(other -> other.kind() != WarningKind.CANNOT_RESTART)
            .filter(other -> other.kind() != WarningKind.CANNOT_STOP)
            .filter(other -> other.kind() != WarningKind.FLAPPING)
            .anyMatch(other -> node.equals(other.node()))) {
      return true;
    }
    List<Obstacle.Kind> kinds =
        new Eligibility(record, group, beat).obstacles().stream().map(Obstacle::kind).toList();
    return kinds.contains(Obstacle.Kind.INTENDED)
        || (kinds.contains(Obstacle.Kind.FAILED) && !kinds.contains(Obstacle.Kind.NOT_READY));
  }
}
