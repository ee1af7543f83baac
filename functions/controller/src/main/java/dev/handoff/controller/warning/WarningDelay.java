package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Decides whether a condition has lasted long enough for its warning to be raised or repeated. */
record WarningDelay(ClusterRecord record, ClusterLiveness liveness, Instant now) {

  /** The interval at which an alert is repeated while its condition persists. */
  static final Duration REMINDER_INTERVAL = Duration.ofDays(1);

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
    Duration delay = definition.delay(warning.mild() || active.isAnnounced());
    Instant unexplainedSince = active.unexplainedSince();
    if (unexplainedSince != null) {
      // Count the usual delay from the end of the announcement. The cap keeps a cause that comes
      // and goes from postponing the alert for ever.
      Duration announcedFor = Duration.between(active.since(), unexplainedSince);
      delay = Collections.min(List.of(delay.plus(announcedFor), definition.delay(true)));
    }
    return delay.plus(gracePeriodForRestart(warning));
  }

  /**
   * Returns how long a restart of the warning's group may take, if an ordinary restart can cause
   * the warning's condition. Otherwise returns zero.
   */
  private Duration gracePeriodForRestart(Warning warning) {
    return Optional.ofNullable(warning.group())
        .filter(_ -> warning.kind().hasTrait(Trait.ALLOWS_A_RESTART))
        .flatMap(record.spec()::group)
        .map(GroupSpec::restartTime)
        .orElse(Duration.ZERO);
  }

  /**
   * Returns the warning with its announcement begun or ended. An announced warning is raised after
   * a longer delay, but only while the operator knows its cause. For example, a backup is off, and
   * then returns with a service that does not start.
   */
  ActiveWarning updateAnnouncement(ActiveWarning active) {
    if (active.raised() != null) {
      return active;
    }
    if (isCauseKnownToOperator(active)) {
      return active.withAnnouncement();
    }
    return active.isAnnounced() ? active.withAnnouncementEnded(now) : active;
  }

  /**
   * Returns whether the operator already knows the cause of a condition, because an operator caused
   * it or another alert has reported it. A known absence of a node lasts until the node has started
   * its services.
   */
  private boolean isCauseKnownToOperator(ActiveWarning active) {
    Warning warning = active.warning();
    GroupSpec group =
        Optional.ofNullable(warning.group()).flatMap(record.spec()::group).orElse(null);
    if (warning.kind() == WarningKind.NEVER_PASSED) {
      // The alert about a failed first start stays valid when the group settles on the last node.
      return active.isAnnounced()
          || (record.unproven().ranNowhere(Objects.requireNonNull(warning.resource()))
              && record.constraints().stream()
                  .anyMatch(c ->
                      c.kind() == RuntimeConstraint.Kind.START_FAILED
                          && c.group().equals(warning.group())));
    }
    return warning.kind() == WarningKind.CANNOT_FAIL_OVER
        && group != null
        && record.spec().nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> !node.equals(record.group(group.name()).owner()))
            .allMatch(node ->
                operatorKnowsNodeIsIneligible(group, node)
                    || (active.isAnnounced() && isComingUp(group, node)));
  }

  /** Returns whether a node is starting one of the group's services, and none has failed there. */
  private boolean isComingUp(GroupSpec group, String node) {
    List<ResourceReport> reports =
        liveness.heartbeatOf(node).stream()
            .flatMap(
                beat -> group.services().stream().flatMap(s -> beat.resource(s.name()).stream()))
            .toList();
    return reports.stream().anyMatch(report -> report.state() == ResourceReport.State.STARTING)
        && reports.stream()
            .allMatch(report -> record.node(node).failures(report.resource()).count() == 0);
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
