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

/**
 * Makes one evaluation's cloud calls for pools: it lists their instances and completes their
 * lifecycle hooks. {@link Membership} applies the results to the record.
 */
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
   * Creates the step of an evaluation that updates the pools.
   *
   * @param decision the evaluation's last decision
   */
  PoolUpkeep(Ports ports, Decision decision, List<String> problems) {
    this.ports = ports;
    this.decision = decision;
    this.spec = decision.next().spec();
    this.problems = problems;
  }

  /**
   * Completes the lifecycle hooks and lists the pools where that is due, and commits the results.
   * Returns whether the cluster must be evaluated again.
   */
  boolean run(Trigger trigger) {
    boolean groupAwaitsListing =
        decision.steps().values().stream().anyMatch(Step.AwaitListing.class::isInstance);
    boolean triggeredByBeat = trigger == Trigger.BEAT || trigger == Trigger.FIRST_BEAT;
    // If a heartbeat triggered this evaluation during a handover, skip the pool calls unless a
    // group is waiting for them. The calls would delay the handover, because the event stream
    // delivers the next heartbeat only after this evaluation has ended.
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

  /**
   * Returns the ids of the listed instances that should be nodes of the cluster, or null if not all
   * pools were listed.
   */
  @Nullable Set<String> listedInstances() {
    return listedAllPools
        ? Membership.expectedInstanceIds(decision.next(), runningInstances)
        : null;
  }

  /**
   * Completes the launch hook of each member that is ready, and the terminate hook of each member
   * that is drained.
   *
   * @param mayRepeat whether to repeat completions that found no waiting hook. It is false if a
   *     heartbeat triggered the evaluation, because later heartbeats would have to wait
   */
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
        // Do not reset the member's recorded uptime, because the failed call is not the member's
        // fault. Only the kind JUST_UP keeps the uptime. After a reset, the member might have to
        // stay up for another minute to count as ready.
        notReadyReasons.put(
            node.name(),
            new Readiness.NotReadyReason(
                "its hook cannot be completed: " + detail, Readiness.NotReadyReason.Kind.JUST_UP));
      }
    }
  }

  /**
   * Lists the running instances of a pool, and looks up by instance id each member that may have
   * been terminated.
   */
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
        // Treat an instance that sends heartbeats as existing even if the cloud does not know its
        // id, because the cloud's answer may be outdated.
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
   * Enables packet forwarding on an instance if the spec has a route, and returns false if that
   * fails. The controller has to do this because a launch template cannot turn off the
   * source/destination check, which drops routed traffic.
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
   * Commits the results of the pool calls, and returns whether the record may have changed. After a
   * commit conflict the results are still valid, so they are applied to the newer record.
   */
  private boolean commitMembershipChanges() {
    Findings findings =
        new Findings(
            runningInstances,
            instanceStates,
            completedHooks,
            membersWithoutWaitingHook,
            notReadyReasons,
            decision.next().nodes());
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
