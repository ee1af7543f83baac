package dev.handoff.controller.evaluation;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.pool.Membership;
import dev.handoff.controller.pool.Membership.Findings;
import dev.handoff.controller.pool.Readiness;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.ClusterStore.Commit;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.Sent;
import dev.handoff.controller.port.Pools;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.controller.port.Pools.Instance;
import dev.handoff.controller.port.Pools.Listed;
import dev.handoff.controller.port.Pools.Result;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The calls of one evaluation that concern pools. {@link Membership} decides what they mean. */
final class PoolUpkeep {
  private final Ports ports;
  private final Decision decision;
  private final ClusterSpec spec;
  private final List<String> problems;
  private final Map<PoolSpec, List<Instance>> runningInstances = new HashMap<>();
  private final Map<String, Pools.State> instanceStates = new HashMap<>();
  private final Map<String, Hook> completedHooks = new HashMap<>();
  private final Set<String> membersWithoutWaitingHook = new HashSet<>();
  private final Map<String, Readiness.NotReadyReason> notReadyReasons = new HashMap<>();
  private boolean listedAllPools;

  /**
   * Prepares the calls.
   *
   * @param decision the last one of the evaluation
   */
  PoolUpkeep(Ports ports, Decision decision, List<String> problems) {
    this.ports = ports;
    this.decision = decision;
    this.spec = decision.next().spec();
    this.problems = problems;
  }

  /** Makes the calls that are due, and commits their results. Returns whether to decide again. */
  boolean run(Trigger trigger) {
    boolean groupAwaitsListing =
        decision.steps().values().stream().anyMatch(Step.AwaitListing.class::isInstance);
    boolean triggeredByBeat = trigger == Trigger.BEAT || trigger == Trigger.FIRST_BEAT;
    // The stream holds back the next urgent beat until this evaluation has ended.
    if (triggeredByBeat && !groupAwaitsListing && decision.next().isHandingOver()) {
      return false;
    }
    completeHooks(!triggeredByBeat);
    if (groupAwaitsListing || trigger != Trigger.BEAT) {
      listedAllPools = true;
      spec.pools().forEach(this::listPoolInstances);
    }
    return commitMembershipChanges() || (groupAwaitsListing && listedAllPools);
  }

  /** Returns the instances that should be nodes now; null: not all pools were listed. */
  @Nullable Set<String> listedInstances() {
    return listedAllPools
        ? Membership.expectedInstanceIds(decision.next(), runningInstances)
        : null;
  }

  /** A completion is repeated only if no beat waits for this evaluation. */
  private void completeHooks(boolean mayRepeat) {
    Readiness readiness = new Readiness(decision.next(), decision.liveness(), ports.time().now());
    for (NodeSpec node : spec.nodes()) {
      PoolMember member = decision.next().members().get(node.name());
      if (member == null) {
        continue;
      }
      boolean repeat = mayRepeat && member.repeatUntil() != null;
      if (member.notice() == Notice.LIFECYCLE) {
        if ((repeat || !member.released()) && readiness.isDrained(node.name())) {
          completeLifecycleHook(node, Hook.TERMINATE);
        }
      } else if (repeat) {
        completeLifecycleHook(node, Hook.LAUNCH);
      } else if (member.awaitsLaunchHook()) {
        readiness
            .findNotReadyReason(node.name())
            .ifPresentOrElse(
                reason -> notReadyReasons.put(node.name(), reason),
                () -> completeLifecycleHook(node, Hook.LAUNCH));
      }
    }
  }

  private void completeLifecycleHook(NodeSpec node, Hook hook) {
    switch (ports.pools().completeHook(spec.poolOf(node).orElseThrow(), node, hook)) {
      case Result.Done _ -> completedHooks.put(node.name(), hook);
      case Result.NoHookWaiting _ -> {
        completedHooks.put(node.name(), hook);
        membersWithoutWaitingHook.add(node.name());
      }
      case Result.Failed(String detail) -> {
        problems.add("the hook of " + node.name() + ": " + detail);
        // The member has done its part, and need not be up for another minute.
        notReadyReasons.put(
            node.name(),
            new Readiness.NotReadyReason(
                "its hook cannot be completed: " + detail, Readiness.NotReadyReason.Kind.JUST_UP));
      }
    }
  }

  /** Lists a pool, and asks by id for each member that may be gone. */
  private void listPoolInstances(PoolSpec pool) {
    Predicate<String> isMissing;
    switch (ports.pools().list(pool)) {
      case Listed.Running(List<Instance> instances) -> {
        runningInstances.put(
            pool, instances.stream().filter(this::enableForwardingIfNeeded).toList());
        isMissing = node -> instances.stream().noneMatch(instance -> instance.id().equals(node));
      }
      case Listed.Unreadable(String detail) -> {
        problems.add("pool " + pool.name() + ": " + detail);
        listedAllPools = false;
        isMissing = node -> !hasHeartbeat(node);
      }
    }
    for (NodeSpec node : spec.nodes()) {
      if (pool.name().equals(node.pool())) {
        Pools.State state =
            isMissing.test(node.name()) ? ports.pools().instanceState(node) : Pools.State.EXISTS;
        // A machine that sends beats exists, whatever an outdated answer says.
        instanceStates.put(
            node.name(),
            state == Pools.State.UNLISTED && hasHeartbeat(node.name())
                ? Pools.State.EXISTS
                : state);
      }
    }
  }

  private boolean hasHeartbeat(String node) {
    return decision.liveness().heartbeatOf(node).isPresent();
  }

  /**
   * Lets an instance forward packets if the spec has a route, and returns whether that has worked.
   * A launch template cannot turn the source/destination check off, which drops routed traffic.
   */
  private boolean enableForwardingIfNeeded(Instance instance) {
    if (!instance.forwards()
        && spec.addresses().anyMatch(Address.Route.class::isInstance)
        && ports.pools().allowForwarding(instance) instanceof Result.Failed(String detail)) {
      problems.add(instance.id() + " cannot receive routed traffic: " + detail);
      listedAllPools = false;
      return false;
    }
    return true;
  }

  /**
   * Returns whether the record has changed. The findings stay true if another writer came first.
   */
  private boolean commitMembershipChanges() {
    Findings findings =
        new Findings(
            runningInstances,
            instanceStates,
            completedHooks,
            membersWithoutWaitingHook,
            notReadyReasons);
    ClusterRecord decidedRecord = decision.next();
    if (Membership.update(decidedRecord, findings, ports.time().now()).equals(decidedRecord)) {
      return false;
    }
    for (int attempt = 0; attempt <= ClusterStore.MAX_CONFLICTS; attempt++) {
      if (!(ports.store().read(spec.cluster()) instanceof Reading.Found found)) {
        return false;
      }
      ClusterRecord next = Membership.update(found.record(), findings, ports.time().now());
      if (next.equals(found.record())) {
        return false;
      }
      Commit commit = ports.store().commit(spec.cluster(), found.version(), next);
      if (commit instanceof Commit.Committed) {
        deleteDataOfRemovedNodes(found.record().spec(), next.spec());
      }
      if (!(commit instanceof Commit.Conflict)) {
        return true;
      }
    }
    return false;
  }

  private void deleteDataOfRemovedNodes(ClusterSpec before, ClusterSpec after) {
    for (NodeSpec node : before.nodes()) {
      if (after.node(node.name()).isEmpty()
          && ports.channel().forget(before, node) instanceof Sent.Failed(String detail)) {
        problems.add(detail);
      }
    }
  }
}
