package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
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
        .plus(gracePeriodForRestart(warning));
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
            // Ignore cannot-restart and flapping, because a node with these warnings may still be
            // able to take over.
            .filter(other -> other.kind() != WarningKind.CANNOT_RESTART)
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
