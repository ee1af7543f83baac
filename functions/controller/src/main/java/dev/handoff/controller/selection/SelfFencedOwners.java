package dev.handoff.controller.selection;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves a group that self-fencing has stopped: <em>a restart goes where it can last</em>. The group
 * needs a start anyway, so it starts on a ready node that has kept its contact with the store. If
 * there is none, as after an outage of the store, the group restarts on its owner.
 */
record SelfFencedOwners(ClusterRecord record, ClusterLiveness liveness, Instant now) {

  /**
   * Returns the placement in which such groups leave their owners, as far as that harms nothing.
   */
  Placed moveStoppedGroups(Placed preferred) {
    Placed result = preferred;
    for (GroupSpec group : record.spec().groups()) {
      String owner = record.group(group.name()).owner();
      if (owner != null
          && record.spec().followedBy(group.name()).isEmpty()
          && isBackFromSelfFencing(record, group, liveness)
          && liveness.nodes().stream().anyMatch(node -> isReadyAndInContact(group, node))) {
        Placed moved =
            Placed.of(
                RuntimeConstraints.add(result.inputRecord(), banUnsuitableNodes(group)),
                liveness,
                now);
        result = isHarmless(result, moved, owner) ? moved : result;
      }
    }
    return result;
  }

  /** Returns whether the group's owner has stopped it by self-fencing, and could now restart it. */
  static boolean isBackFromSelfFencing(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    return liveness
        .heartbeatOf(record.group(group.name()).owner())
        .filter(beat -> new Eligibility(record, group, beat).isBackFromSelfFencing())
        .isPresent();
  }

  /**
   * Returns bans that keep the group, and the groups that must move with it, off each node that is
   * not ready or has lost the store too. That includes the owner.
   */
  private Stream<RuntimeConstraint> banUnsuitableNodes(GroupSpec group) {
    return record.spec().colocatedWith(Set.of(group.name())).stream()
        .flatMap(name -> record.spec().group(name).stream())
        .flatMap(each ->
            liveness.nodes().stream()
                .filter(node -> !isReadyAndInContact(each, node))
                .map(node ->
                    RuntimeConstraint.withoutRequester(
                        each.name(), node, RuntimeConstraint.Kind.BAN, null)));
  }

  /**
   * Returns whether a node can take the group and has kept its contact with the store. After an
   * outage of the store, a node's last heartbeat may predate its own self-fencing, so the heartbeat
   * must be recent. A wrong clock can only affect where the group restarts.
   */
  private boolean isReadyAndInContact(GroupSpec group, String node) {
    Beat beat = liveness.heartbeatOf(node).orElse(null);
    return beat != null
        && liveness.isAlive(node)
        && !beat.beacon().isSelfFenced()
        && beat.sent().isAfter(now.minus(record.spec().selfFencing().after()))
        && new Eligibility(record, group, beat).obstacles().isEmpty();
  }

  /**
   * Returns whether leaving the owner stops no resource, displaces no group of another node, and
   * uses no node that a group should avoid, such as one that fails the outside check.
   */
  private boolean isHarmless(Placed before, Placed after, String owner) {
    return record.spec().groups().stream()
            .allMatch(group ->
                after.countPlacedResources(group) >= before.countPlacedResources(group)
                    && (owner.equals(before.nodeOf(group))
                        || Objects.equals(before.nodeOf(group), after.nodeOf(group))))
        && before.effectiveRecord().constraints().stream()
            .filter(constraint -> constraint.kind().isBestEffort())
            .allMatch(after.effectiveRecord().constraints()::contains);
  }
}
