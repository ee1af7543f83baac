package dev.handoff.controller.adoption;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.selection.TargetSelection;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tries another node if a monitor has never passed during a group's first start. The monitor may be
 * mistyped, or the node may be broken. The group has not served before, so trying each node once
 * causes no downtime. If the monitor fails on all nodes, the group stays on the last one.
 */
public record UnprovenStart(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {

  /**
   * Returns the step that abandons the start on the current owner so that another node is tried, or
   * empty if the group stays on the owner.
   */
  public Optional<Step> findGiveUpStep() {
    Assignment assignment = record.group(group.name());
    return liveness
        .heartbeatOf(assignment.owner())
        .filter(beat -> assignment.ordersStart(beat.node(), beat.boot()))
        .flatMap(beat ->
            describeNeverPassedMonitor(beat)
                .filter(_ -> hasUntriedSuccessor(beat.node()))
                .map(why -> {
                  var failed =
                      new ClusterEvent.StartFailed(
                          group.name(), beat.node(), assignment.epoch(), why);
                  return new Step.GiveUp(assignment, beat.node(), List.of(failed));
                }));
  }

  private Optional<String> describeNeverPassedMonitor(Beat beat) {
    return group.exclusiveServices().stream()
        .map(Service::name)
        .filter(record.unproven()::ranNowhere)
        .flatMap(name ->
            beat.neverPassedError(name).stream()
                .map(error -> "the monitor of %s has never passed: %s".formatted(name, error)))
        .findFirst();
  }

  private boolean hasUntriedSuccessor(String owner) {
    var ban = RuntimeConstraint.startFailed(group, owner, now);
    ClusterRecord withOwnerBanned = RuntimeConstraints.add(record, ban);
    return Optional.ofNullable(
            TargetSelection.choose(withOwnerBanned, liveness, now).get(group.name()))
        .flatMap(choice -> liveness.heartbeatOf(choice.node()))
        .filter(beat -> new Eligibility(withOwnerBanned, group, beat).obstacles().isEmpty())
        .filter(beat -> record.node(beat.node()).readiness(group.name()).failedTakeover() == null)
        .isPresent();
  }
}
