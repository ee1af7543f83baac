package dev.handoff.controller.selection;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.eligibility.SwitchoverGate;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.Primaries;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Beat;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one rule: <em>whatever interrupts a group that serves needs evidence first</em>. Such a
 * group moves only to a node that has passed its {@link SwitchoverGate}, and never to make room for
 * the drain of another node. It is not stopped so that another group can move.
 *
 * <p>Placement runs again with the gated moves forbidden. That result counts only if nothing has to
 * stop for it. So a group that may not stay where it is still goes to any node that may have it.
 */
record SwitchoverTargets(ClusterRecord record, ClusterLiveness liveness, Instant now) {

  /** Returns what may be done now of the placement that the scores ask for. */
  Placed postponeUnsafeMoves(Placed preferred) {
    return postponeMovesToUnreadyNodes(postponeMovesThatStopOtherGroups(preferred));
  }

  /**
   * Returns a placement without the voluntary moves that would stop another group. A relay must run
   * with a proxy, and only in one zone. A drain or a failback of the proxy would leave it nowhere
   * to run.
   */
  Placed postponeMovesThatStopOtherGroups(Placed preferred) {
    long stoppedGroups = countGroupsStoppedBy(preferred);
    if (stoppedGroups == 0) {
      return preferred;
    }
    List<GroupSpec> leaving =
        groupsInterruptedBy(preferred).stream()
            .filter(g -> preferred.nodeOf(g) != null && !hasManualMove(g))
            .toList();
    return Stream.concat(leaving.stream().map(List::of), Stream.of(leaving))
        .filter(groups -> !groups.isEmpty())
        .distinct()
        .map(groups ->
            rerunPlacementWithBans(
                preferred,
                groups.stream().flatMap(group -> createBansExceptOnOwner(group, _ -> true))))
        .filter(other ->
            countGroupsStoppedBy(other) < stoppedGroups
                && runsAtLeastAsManyResources(preferred, other))
        .findFirst()
        .map(this::postponeMovesThatStopOtherGroups)
        .orElse(preferred);
  }

  /** Returns how many groups that serve lose a resource that they require. */
  private long countGroupsStoppedBy(Placed placed) {
    return record.spec().groups().stream()
        .filter(group ->
            placed.placementOf(group).members().stream()
                .anyMatch(m -> m.node() == null && group.requiresResource(m.member())))
        .filter(this::isServingAndMayStayOnOwner)
        .count();
  }

  private Placed postponeMovesToUnreadyNodes(Placed preferred) {
    List<GroupSpec> waiting = groupsWhoseMoveMustWait(preferred);
    if (waiting.isEmpty()) {
      return preferred;
    }
    // A group may move only because another one pushes or pulls it. Then that one has to wait.
    // Without stickiness, any other group may go in its place to balance the load. Then all wait.
    List<GroupSpec> leaving = groupsInterruptedBy(preferred);
    Stream<List<GroupSpec>> attempts =
        Stream.concat(
            Stream.concat(Stream.of(waiting), leaving.stream().map(List::of)),
            Stream.of(servingGroups()));
    return attempts
        .distinct()
        .map(groups -> rerunWithMoveTargetsBanned(preferred, groups))
        .filter(other ->
            groupsWhoseMoveMustWait(other).size() < waiting.size()
                && runsAtLeastAsManyResources(preferred, other))
        .findFirst()
        .map(this::postponeMovesToUnreadyNodes)
        .orElse(preferred);
  }

  /** Returns why a group does not go yet where the scores want it; empty: it does. */
  Optional<String> whySwitchoverWaits(Placed preferred, GroupSpec group) {
    String target = preferred.nodeOf(group);
    return target == null
            || !ownerOf(group).equals(postponeUnsafeMoves(preferred).nodeOf(group))
            || target.equals(ownerOf(group))
        ? Optional.empty()
        : describeWhyTargetIsNotReady(group, target)
            .or(() -> Optional.of("the move would interrupt another group"));
  }

  /** Returns the groups that serve, and that a placement interrupts without evidence. */
  private List<GroupSpec> groupsWhoseMoveMustWait(Placed placed) {
    List<GroupSpec> interrupted = groupsInterruptedBy(placed);
    boolean isAnyGroupDraining =
        interrupted.stream().anyMatch(group -> drainNoticeOfOwner(group) != null);
    return interrupted.stream()
        .filter(group -> {
          String target = placed.nodeOf(group);
          return (isAnyGroupDraining && drainNoticeOfOwner(group) == null)
              || (target != null && describeWhyTargetIsNotReady(group, target).isPresent());
        })
        .toList();
  }

  private List<GroupSpec> groupsInterruptedBy(Placed placed) {
    return servingGroups().stream()
        .filter(group -> !ownerOf(group).equals(placed.nodeOf(group)))
        .toList();
  }

  private List<GroupSpec> servingGroups() {
    return record.spec().groups().stream().filter(this::isServingAndMayStayOnOwner).toList();
  }

  private Placed rerunWithMoveTargetsBanned(Placed placed, List<GroupSpec> groups) {
    return rerunPlacementWithBans(
        placed,
        groups.stream()
            .flatMap(group ->
                createBansExceptOnOwner(
                    group,
                    node ->
                        node.equals(placed.nodeOf(group))
                            || describeWhyTargetIsNotReady(group, node).isPresent())));
  }

  /** Returns a ban for each such node, except the owner. */
  private Stream<RuntimeConstraint> createBansExceptOnOwner(
      GroupSpec group, Predicate<String> nodeFilter) {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(node -> !node.equals(ownerOf(group)) && nodeFilter.test(node))
        .map(node -> RuntimeConstraint.withoutRequester(group.name(), node, Kind.BAN, null));
  }

  private Placed rerunPlacementWithBans(Placed placed, Stream<RuntimeConstraint> bans) {
    return Placed.of(RuntimeConstraints.add(placed.inputRecord(), bans), liveness, now);
  }

  private boolean runsAtLeastAsManyResources(Placed before, Placed after) {
    return record.spec().groups().stream()
        .allMatch(g -> after.countPlacedResources(g) >= before.countPlacedResources(g));
  }

  /**
   * Whether the owner runs the whole group, and neither an operator nor a failure sends it away.
   */
  private boolean isServingAndMayStayOnOwner(GroupSpec group) {
    Assignment assignment = record.group(group.name());
    Phase.Handover handover = assignment.phase().handoverUnderWay();
    Beat beat = liveness.heartbeatOf(assignment.owner()).orElse(null);
    if (beat == null
        || !group.isManaged()
        || record.findFailedProbation(group.name(), beat.node()).isPresent()
        || !(handover == null
            || assignment.areAddressesMovingAhead()
            || handover.cause().movesOnlyAddresses())) {
      return false;
    }
    var owner = new Eligibility(record, group, beat);
    boolean mayStay =
        owner.obstacles().stream()
            .allMatch(o ->
                o.kind() == Obstacle.Kind.FAILED && owner.whyReadinessIsUnconfirmed(now).isEmpty());
    boolean isNoLongerPrimary =
        Primaries.of(record, group, liveness)
            .flatMap(found -> found.ineligibilityReason(beat.node()))
            .isPresent();
    return mayStay
        && !isNoLongerPrimary
        && !new ProbeBans(record.spec(), group).excludes(beat)
        && owner.isServing();
  }

  private Optional<String> describeWhyTargetIsNotReady(GroupSpec group, String target) {
    return liveness
        .heartbeatOf(target)
        .filter(beat -> !isFailbackBasedOnOldHeartbeats(group, beat))
        .map(beat ->
            requiredSwitchoverGate(group, beat)
                .describeUnmetRequirement(new Eligibility(record, group, beat), now))
        .orElse(Optional.of(target + " does not report"));
  }

  /**
   * Returns whether a failback would rest on old beats alone. For example, both nodes lose power,
   * so neither reports the other, and the delay runs out before the next schedule.
   */
  private boolean isFailbackBasedOnOldHeartbeats(GroupSpec group, Beat target) {
    return Liveness.hasOldTimestamp(record, target, now)
        && liveness
            .heartbeatOf(ownerOf(group))
            .filter(owner -> Liveness.hasOldTimestamp(record, owner, now))
            .isPresent()
        && requiredSwitchoverGate(group, target) == SwitchoverGate.STEADY;
  }

  private SwitchoverGate requiredSwitchoverGate(GroupSpec group, Beat target) {
    Notice notice = drainNoticeOfOwner(group);
    boolean ownerFailsProbe =
        liveness
            .heartbeatOf(ownerOf(group))
            .flatMap(
                owner -> new ProbeBans(record.spec(), group).findProbeFailingOnOwner(owner, target))
            .isPresent();
    if (hasManualMove(group)
        || ownerFailsProbe
        || Moves.isAvoidedAfterOutsideCheck(record, group.name(), ownerOf(group))) {
      return SwitchoverGate.INSPECTED;
    }
    return notice != null && notice.isFinal() ? SwitchoverGate.NOT_FAILED : SwitchoverGate.STEADY;
  }

  /** Returns whether an operator moves the group, or one with which it is colocated. */
  private boolean hasManualMove(GroupSpec group) {
    return Moves.groupsInManualMove(record).contains(group.name())
        || record.constraints().stream()
            .anyMatch(c -> c.kind() == Kind.AWAY && c.isOn(ownerOf(group)));
  }

  private @Nullable Notice drainNoticeOfOwner(GroupSpec group) {
    return record.noticeOf(ownerOf(group));
  }

  /** Returns the owner's name; empty if there is none. */
  private String ownerOf(GroupSpec group) {
    return Objects.requireNonNullElse(record.group(group.name()).owner(), "");
  }
}
