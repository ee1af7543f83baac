package dev.handoff.controller.pool;

import dev.handoff.controller.availability.AvailabilityUpdate;
import dev.handoff.controller.port.Pools;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.controller.port.Pools.Instance;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.controller.record.PoolMember.Stage;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.ClusterEvent.MemberChanged;
import dev.handoff.events.ClusterEvent.MemberChanged.Change;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the nodes of a cluster in sync with the instances of its pools. It adds each new instance
 * as a node with a new name, and removes a node once its instance is certainly terminated.
 *
 * <p>A node is added only if the cloud lists its instance, never because of a heartbeat. A removed
 * node is assumed to run no services, so a removal requires the cloud's answer to a lookup of that
 * specific instance.
 */
public final class Membership {
  /**
   * How long the cloud must report a member's instance id as unknown before the member counts as
   * terminated.
   */
  private static final Duration UNLISTED_TIMEOUT = Duration.ofMinutes(5);

  /** How long a new member may take to become ready before an alert is sent. */
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);

  /**
   * The time within which the addition of one member and the removal of another are reported as one
   * replacement.
   */
  private static final Duration REPLACEMENT_WINDOW = Duration.ofHours(1);

  /**
   * The results of one evaluation's cloud calls for pools.
   *
   * @param runningInstances the running instances of each pool that was listed
   * @param instanceStates the instance state of each member that was checked, by name
   * @param completedHooks the lifecycle hooks that were completed, by member
   * @param membersWithoutWaitingHook the members for which the call to complete a hook found no
   *     hook waiting
   * @param notReadyReasons the reason why a member is not ready, by name
   * @param nodes the nodes as the evaluation saw them, with heartbeats that may not be stored
   */
  public record Findings(
      Map<PoolSpec, List<Instance>> runningInstances,
      Map<String, Pools.State> instanceStates,
      Map<String, Hook> completedHooks,
      Set<String> membersWithoutWaitingHook,
      Map<String, Readiness.NotReadyReason> notReadyReasons,
      Map<String, NodeRecord> nodes) {}

  private final Findings findings;
  private final Instant now;
  private ClusterRecord record;

  private Membership(ClusterRecord record, Findings findings, Instant now) {
    this.record = record;
    this.findings = findings;
    this.now = now;
  }

  /**
   * Returns the record with its pool members updated from the results of the cloud calls. Applying
   * the same results again changes nothing.
   */
  public static ClusterRecord update(ClusterRecord record, Findings findings, Instant now) {
    Deletion deletion = record.deletion();
    if (deletion != null && deletion.done()) {
      return record;
    }
    Membership next = new Membership(record, findings, now);
    next.forgetMembersRemovedLongAgo();
    record
        .members()
        .forEach((node, member) -> {
          if (member.stage() != Stage.GONE) {
            next.updateMemberState(node, member);
          }
        });
    record.spec().pools().forEach(next::addNewInstancesAsNodes);
    next.matchReplacementMembers();
    return next.record;
  }

  /**
   * Returns the ids of the listed instances that should be nodes. This excludes members that were
   * already removed, and instances beyond the maximum number of nodes.
   */
  public static Set<String> expectedInstanceIds(
      ClusterRecord record, Map<PoolSpec, List<Instance>> running) {
    Findings listing = new Findings(running, Map.of(), Map.of(), Set.of(), Map.of(), Map.of());
    Membership next = new Membership(record, listing, Instant.EPOCH);
    record.spec().pools().forEach(next::addNewInstancesAsNodes);
    return running.values().stream()
        .flatMap(List::stream)
        .map(Instance::id)
        .filter(next.record.spec()::hasMachine)
        .collect(Collectors.toSet());
  }

  private void forgetMembersRemovedLongAgo() {
    Map<String, PoolMember> kept = new TreeMap<>(record.members());
    kept.values()
        .removeIf(member -> member.stage() == Stage.GONE && !isWithinReplacementWindow(member));
    record = record.withMembers(kept);
  }

  private boolean isWithinReplacementWindow(PoolMember member) {
    return now.isBefore(member.since().plus(REPLACEMENT_WINDOW));
  }

  private void updateMemberState(String node, PoolMember before) {
    PoolMember member =
        switch (findings.instanceStates().getOrDefault(node, Pools.State.UNKNOWN)) {
          case EXISTS -> before.withUnlistedSince(null);
          case UNLISTED ->
              before.withUnlistedSince(Objects.requireNonNullElse(before.unlistedSince(), now));
          case TERMINATED, UNKNOWN -> before;
        };
    Hook hook = findings.completedHooks().get(node);
    Readiness.NotReadyReason reason = findings.notReadyReasons().get(node);
    boolean terminated = isTerminated(node, member);
    member = member.withRepeatUntil(hookRetryDeadline(node, member));
    if (reason != null) {
      boolean up = reason.kind() == Readiness.NotReadyReason.Kind.JUST_UP;
      member = member.withUpSince(up ? Objects.requireNonNullElse(member.upSince(), now) : null);
    }
    if (hook == Hook.LAUNCH && member.awaitsLaunchHook()) {
      // Clear the failures from the new member's startup. Auto Scaling now considers the member
      // ready, so those failures must not stop it from taking over. If the member already runs a
      // group, keep the failures, because they count towards a failover.
      record =
          record.isIdleWhileJoiningOrLeaving(node)
              ? Readiness.withoutStartupFailures(record, node)
              : record;
      member = member.withStage(Stage.READY).withUpSince(null);
      journalMemberChange(member, node, Change.READY, null);
    } else if (member.stage() == Stage.JOINING
        && (terminated || (reason != null && isNotReadyAlertDue(member, reason)))) {
      member = member.withStage(Stage.UNFIT);
      journalMemberChange(
          member,
          node,
          Change.UNFIT,
          terminated || reason == null
              ? "it was terminated before it was ready"
              : PlainText.line(reason.detail(), 400));
    }
    record = record.withMember(node, hook == Hook.TERMINATE ? member.withReleased(true) : member);
    if (terminated) {
      removeMember(node, member);
    }
  }

  /**
   * Returns whether an alert is due because a new member is not ready. A member whose services came
   * up late gets extra time to complete its required minute of uptime.
   */
  private boolean isNotReadyAlertDue(PoolMember member, Readiness.NotReadyReason reason) {
    return switch (reason.kind()) {
      case PERMANENT -> true;
      case TEMPORARY -> !now.isBefore(member.since().plus(READY_TIMEOUT));
      case JUST_UP -> !now.isBefore(member.since().plus(READY_TIMEOUT).plusSeconds(120));
    };
  }

  /**
   * Returns the time until which the completion of a member's lifecycle hook is repeated, or null
   * if it need not be repeated.
   *
   * <p>A member can be ready before Auto Scaling has started to wait for it. Auto Scaling answers
   * such an early call as if the pool had no hook, so the call is repeated until the hook's
   * timeout. Otherwise Auto Scaling would abandon a healthy member.
   */
  private @Nullable Instant hookRetryDeadline(String node, PoolMember member) {
    Hook hook = findings.completedHooks().get(node);
    if (hook != null && !findings.membersWithoutWaitingHook().contains(node)) {
      return null;
    }
    if (hook != null && (hook == Hook.LAUNCH ? member.awaitsLaunchHook() : !member.released())) {
      return now.plus(hook.timeout());
    }
    Instant until = member.repeatUntil();
    return until != null && now.isBefore(until) ? until : null;
  }

  private boolean isTerminated(String node, PoolMember member) {
    Pools.State state = findings.instanceStates().get(node);
    Instant unlistedSince = member.unlistedSince();
    return state == Pools.State.TERMINATED
        || (state == Pools.State.UNLISTED
            && unlistedSince != null
            && !now.isBefore(unlistedSince.plus(UNLISTED_TIMEOUT)));
  }

  private void removeMember(String node, PoolMember member) {
    // Journal the removal first, because the event can close the node's incident only while the
    // node is in the spec.
    journalMemberChange(member, node, Change.REMOVED, null);
    LastBeat last = findings.nodes().getOrDefault(node, record.node(node)).lastBeat();
    if (last != null) {
      record = AvailabilityUpdate.beginOutagesOfTerminated(record, node, last, now);
    }
    Map<String, NodeRecord> remainingNodes = new TreeMap<>(record.nodes());
    remainingNodes.remove(node);
    setNodes(record.spec().nodes().stream().filter(other -> !other.name().equals(node)));
    record =
        RuntimeConstraints.remove(record, constraint -> constraint.isOn(node))
            .withNodes(remainingNodes)
            .withMember(node, member.withRemoval(now));
  }

  private void addNewInstancesAsNodes(PoolSpec pool) {
    // Report new instances as replacements only once an earlier member of the pool has become ready
    // or been removed. The first instances of a new pool replace nobody.
    boolean poolIsEstablished =
        record.members().values().stream()
            .anyMatch(member -> member.pool().equals(pool.name()) && !member.awaitsLaunchHook());
    for (Instance instance : findings.runningInstances().getOrDefault(pool, List.of())) {
      // Do not add a removed member again, because an outdated listing may still show its instance.
      boolean isAlreadyKnown =
          record.members().containsKey(instance.id()) || record.spec().hasMachine(instance.id());
      if (!isAlreadyKnown && record.spec().nodes().size() < LinkSpec.MAX_NODES) {
        NodeSpec node =
            pool.createMember(
                instance.id(), instance.networkInterface(), instance.zone(), instance.ip());
        PoolMember member = PoolMember.joining(pool.name(), now, poolIsEstablished);
        setNodes(Stream.concat(record.spec().nodes().stream(), Stream.of(node)));
        record = record.withMember(node.name(), member);
        journalMemberChange(member, node.name(), Change.ADDED, null);
      }
    }
  }

  /**
   * Matches each recently removed member with a new, ready member of the same pool, and journals
   * the replacement. The new member may have joined before or after the removal.
   */
  private void matchReplacementMembers() {
    for (String removedNode : unmatchedMembersInStage(Stage.GONE).toList()) {
      PoolMember removedMember = requireMember(removedNode);
      unmatchedMembersInStage(Stage.READY)
          .filter(node -> requireMember(node).pool().equals(removedMember.pool()))
          .findFirst()
          .ifPresent(node -> {
            record =
                record
                    .withMember(removedNode, removedMember.withPairing(null))
                    .withMember(node, requireMember(node).withPairing(removedNode));
            journalMemberChange(removedMember, node, Change.REPLACES, removedNode);
          });
    }
  }

  /**
   * Returns the names of the recently added or removed members in this stage that are not yet
   * matched as part of a replacement, oldest first.
   */
  private Stream<String> unmatchedMembersInStage(Stage stage) {
    return record.members().keySet().stream()
        .filter(node ->
            requireMember(node).stage() == stage
                && requireMember(node).unpaired()
                && isWithinReplacementWindow(requireMember(node)))
        .sorted(Comparator.comparing(node -> requireMember(node).since()));
  }

  private PoolMember requireMember(String node) {
    return Objects.requireNonNull(record.members().get(node));
  }

  private void setNodes(Stream<NodeSpec> nodes) {
    record =
        record.withSpec(record.spec().withNodesAndGroups(nodes.toList(), record.spec().groups()));
  }

  private void journalMemberChange(
      PoolMember member, String node, Change change, @Nullable String detail) {
    record = record.withEvent(now, new MemberChanged(member.pool(), node, change, detail));
  }
}
