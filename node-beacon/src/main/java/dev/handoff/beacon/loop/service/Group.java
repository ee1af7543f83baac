package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Starts a group's services in order and stops them in reverse. It stores no list of steps. On
 * every event it derives the next steps from the services' states, so an order can change at any
 * time. This is a hot path, so it uses plain loops.
 *
 * <ul>
 *   <li>An exclusive service depends on all earlier ones in its group. A service that runs
 *       everywhere depends only on earlier services that also run everywhere.
 *   <li>A service starts once its dependencies run and its dependents are down. If another program
 *       removed it, its dependents may keep running.
 *   <li>A service stops if it should not run on this node, has failed, or has a dependency that is
 *       down. It waits until its dependents are down.
 *   <li>A service that several groups share waits for its dependents in all of them. It has the
 *       same dependencies in each.
 * </ul>
 */
public final class Group {

  private final GroupSpec spec;
  private final boolean managed;
  private final List<ServiceMachine> members;

  /** The other groups that share at least one service with this group. */
  private List<Group> groupsSharingServices = List.of();

  private DesiredState desired = new DesiredState(TargetState.LEFT_ALONE, Set.of(), List.of());

  Group(GroupSpec spec, List<ServiceMachine> members) {
    this.spec = spec;
    this.managed = spec.isManaged();
    this.members = new ArrayList<>(members);
  }

  /** Records which of the plan's groups share a service with this one. */
  void updateGroupsSharingServices(List<Group> allGroups) {
    groupsSharingServices =
        allGroups.stream()
            .filter(other -> other != this && !Collections.disjoint(other.members, members))
            .toList();
  }

  public GroupSpec spec() {
    return spec;
  }

  public List<ServiceMachine> members() {
    return members;
  }

  /** Returns the exclusive services that this node starts and stops. */
  List<ServiceMachine> managedExclusiveServices() {
    return members.stream()
        .filter(m -> isManaged(m) && !m.runsEverywhere() && !Health.isExternal(m.spec()))
        .toList();
  }

  /**
   * A group's desired state.
   *
   * @param stopped the resources that must stay stopped even if the target state is {@code UP}
   */
  public record DesiredState(TargetState target, Set<Modifier> modifiers, List<String> stopped) {
    boolean has(Modifier modifier) {
      return modifiers.contains(modifier);
    }
  }

  /** A circumstance that changes how a group reaches its target. */
  public enum Modifier {
    /** The services with {@code runs: everywhere} must stop as well as the exclusive services. */
    EVERYWHERE_DOWN,
    /**
     * The orders may be outdated, because the beacon was paused and has had no heartbeat reply
     * since. Exclusive services are neither started nor stopped, unless the stop is forced.
     */
    UNCONFIRMED,
    /**
     * Self-fencing is enabled. On a backup, a service then stops even if a service that depends on
     * it has failed to stop. An unclean stop is better than running on two nodes.
     */
    SELF_FENCING,
    /**
     * The group's addresses have just moved to another node. They stay on this node's interface for
     * a few seconds, because packets may still arrive here.
     */
    PACKETS_LAG,

    /**
     * The group has never had an owner. Its first start may be waiting for an operator to stop an
     * instance of its service that is already running.
     */
    NEW
  }

  /** Stops and starts every service that can move towards the desired state now. */
  void advance(DesiredState desiredState, long nowNanos, Outbox out) {
    desired = desiredState;
    for (ServiceMachine member : members) {
      member.setRecheckWhenBroken(desired.has(Modifier.NEW) && !member.runsEverywhere());
    }
    if (!managed) {
      monitorExternalServices(nowNanos, out);
      return;
    }
    for (int i = members.size() - 1; i >= 0; i--) {

      stopServiceIfNeeded(i, nowNanos, out);
    }
    for (int i = 0; i < members.size(); i++) {
      startServiceIfPossible(i, nowNanos, out);
    }
  }

  /**
   * Starts monitoring the external services that have {@code runs: everywhere}, although the group
   * is unmanaged. Otherwise they would be reported as stopped. This is safe because starting an
   * external service changes nothing on the machine.
   */
  private void monitorExternalServices(long nowNanos, Outbox out) {
    for (ServiceMachine member : members) {
      if (Health.isExternal(member.spec())
          && member.runsEverywhere()
          && shouldRun(member)
          && member.mayStart(nowNanos)) {
        member.start(false, nowNanos, out);
      }
    }
  }

  /** Returns whether every service that must stop has either stopped or failed to stop. */
  boolean hasFinishedStopping() {
    return members.stream()
        .allMatch(m -> !isManaged(m) || shouldRun(m) || m.isDown() || m.isStuck());
  }

  /** Returns how far this node has got in carrying out the controller's order for this group. */
  Progress progress() {
    if (!managed && !areAllExclusiveServicesDown()) {
      return Progress.UNMANAGED;
    }
    return switch (target()) {
      case LEFT_ALONE -> {
        if (areAllExclusiveServicesDown()) {
          yield Progress.BACKUP;
        }
        yield areAllServicesServing() ? Progress.ACTIVE : Progress.STOPPING;
      }
      case UP -> progressTowardsActive();
      case DOWN, FORCED_DOWN -> {
        if (areAllExclusiveServicesDown()) {
          yield Progress.BACKUP;
        }
        // Keep reporting a failed stop during its retries, so that the warning about it lasts.
        boolean stuck =
            members.stream().anyMatch(m -> !m.runsEverywhere() && m.hasFailedToStop())
                || (isBlockedByFailure() && target() == TargetState.DOWN);
        yield stuck ? Progress.STOP_FAILED : Progress.STOPPING;
      }
    };
  }

  private Progress progressTowardsActive() {
    if (isAnyExclusiveServiceStuck()) {
      return Progress.STOP_FAILED;
    }
    if (hasGivenUpRestarting() || isStoppedByFailure()) {
      boolean hasFinishedStopping =
          members.stream()
              .filter(m -> !m.runsEverywhere())
              .allMatch(m -> m.isDown() || (shouldRun(m) && m.isRunning()));
      return hasFinishedStopping ? Progress.FAILED : Progress.STOPPING;
    }
    if (areAllServicesServing() && !isBlockedByFailure()) {
      return Progress.ACTIVE;
    }
    return anyOrderedServiceMatches(member -> member.failures().isAtThreshold())
        ? Progress.RETRYING
        : Progress.STARTING;
  }

  private void stopServiceIfNeeded(int memberIndex, long nowNanos, Outbox out) {
    ServiceMachine member = members.get(memberIndex);
    if (mustNotStartOrStop(member)) {
      return;
    }
    boolean shouldRun = shouldRun(member);
    if (shouldRun && member.isStuck()) {
      // This service should run, but its stop has failed. If the stop was part of a restart of this
      // service or of a dependency, record a failed restart, because the restart cannot continue.
      FailureTracker failures = member.failures();
      if (failures.awaitsRestart() || isAnyDependencyUnavailable(memberIndex)) {
        failures.recordFailedRestart(
            Objects.requireNonNullElse(failures.problem(), "its stop fails"), nowNanos);
      }
      member.reinspect(nowNanos, out);
    } else if (!shouldRun && member.isDown()) {
      clearProblemIfNodeIsBackup(member);
    } else if ((!shouldRun || member.mustStop() || isAnyDependencyUnavailable(memberIndex))
        && isTrueInAllGroupsOfService(memberIndex, Group::dependentsAllowStop)) {
      member.stop(desired.has(Modifier.PACKETS_LAG) && !member.runsEverywhere(), nowNanos, out);
    } else if (shouldRun && member.mustStop()) {
      recordRestartBlockedByOptionalService(memberIndex, nowNanos);
    }
  }

  /**
   * Records a failed restart of a service that waits for an optional dependent whose stop has
   * failed. That dependent's own failures move nothing, so the group would stay down on this node.
   */
  private void recordRestartBlockedByOptionalService(int memberIndex, long nowNanos) {
    FailureTracker failures = members.get(memberIndex).failures();
    if (!failures.awaitsRestart() || !failures.isBackoffOver(nowNanos)) {
      return;
    }
    for (int j = memberIndex + 1; j < members.size(); j++) {
      ServiceMachine dependent = members.get(j);
      if (dependsOn(j, memberIndex) && isOptional(dependent) && dependent.isStuck()) {
        failures.recordFailedRestart(dependent.spec().name() + " does not stop", nowNanos);
        return;
      }
    }
  }

  private void clearProblemIfNodeIsBackup(ServiceMachine member) {
    if (target() == TargetState.DOWN) {
      member.clearProblem();
    }
  }

  private void startServiceIfPossible(int memberIndex, long nowNanos, Outbox out) {
    ServiceMachine member = members.get(memberIndex);
    if (!mustNotStartOrStop(member)
        && shouldRun(member)
        && member.mayStart(nowNanos)
        && areDependenciesRunning(memberIndex)
        && isTrueInAllGroupsOfService(memberIndex, Group::dependentsAllowStart)) {
      member.start(
          !isTrueInAllGroupsOfService(memberIndex, Group::canClientsDoWithout), nowNanos, out);
    }
  }

  /** Returns whether the service is optional, or this node is not the group's owner. */
  private boolean canClientsDoWithout(int memberIndex) {
    return target() != TargetState.UP || isOptional(members.get(memberIndex));
  }

  private boolean dependentsAllowStop(int memberIndex) {
    return areDependentsDown(memberIndex) && !isNeededByUnmanagedService(memberIndex);
  }

  private boolean dependentsAllowStart(int memberIndex) {
    // Do not wait for the dependents to stop if the target is LEFT_ALONE, because nothing will stop
    // them. That is the case before the controller first chooses an owner, for example. Waiting
    // would block a service with 'runs: everywhere', and the node could never become the owner.
    return members.get(memberIndex).isAddressMissing()
        || Health.isExternal(members.get(memberIndex).spec())
        || target() == TargetState.LEFT_ALONE
        || areDependentsDown(memberIndex);
  }

  /**
   * Returns whether a condition is true for a service in every group that contains the service.
   *
   * <p>For example, two groups may each have a container and share Docker. If one group restarted
   * Docker on its own, the other group's container would be down while that group considers it
   * running.
   */
  private boolean isTrueInAllGroupsOfService(
      int memberIndex, BiPredicate<Group, Integer> condition) {
    for (Group other : groupsSharingServices) {
      int indexInOther = other.members.indexOf(members.get(memberIndex));
      if (indexInOther >= 0 && !condition.test(other, indexInOther)) {
        return false;
      }
    }
    return condition.test(this, memberIndex);
  }

  private boolean isManaged(ServiceMachine member) {
    return spec.options(member.spec().name()).managed();
  }

  private boolean isOptional(ServiceMachine member) {
    return spec.isOptional(member.spec().name());
  }

  private boolean mustNotStartOrStop(ServiceMachine member) {
    boolean blocked =
        member.failures().activeOnFail() == OnFail.BLOCK && target() != TargetState.FORCED_DOWN;
    if (blocked || !isManaged(member)) {
      return true;
    }
    return switch (target()) {
      case LEFT_ALONE -> !member.runsEverywhere();
      case UP, DOWN -> desired.has(Modifier.UNCONFIRMED) && !member.runsEverywhere();
      case FORCED_DOWN -> false;
    };
  }

  private boolean shouldRun(ServiceMachine member) {
    if (member.failures().activeOnFail() == OnFail.STOP) {
      return false;
    }
    return member.runsEverywhere()
        ? !desired.has(Modifier.EVERYWHERE_DOWN)
        : target() == TargetState.UP
            && !hasGivenUpRestarting()
            && !isOrderedToStayStopped(member)
            && !member.failures().hasUsedUpRestarts();
  }

  /** Returns whether {@code on-fail: stop} has stopped a service that should run here. */
  private boolean isStoppedByFailure() {
    for (ServiceMachine member : members) {
      if (member.failures().activeOnFail() == OnFail.STOP && !isOrderedToStayStopped(member)) {
        return true;
      }
    }
    return false;
  }

  private boolean isOrderedToStayStopped(ServiceMachine member) {
    return desired.stopped().contains(member.spec().name());
  }

  private TargetState target() {
    return desired.target();
  }

  /**
   * Returns whether this node has stopped retrying the group, because a service that is not
   * optional has failed too often, or any service has failed with {@code on-fail: standby}. The
   * result is derived from the failure counters, so a cleanup is enough to make the node try again.
   */
  private boolean hasGivenUpRestarting() {
    return anyOrderedServiceMatches(member ->
        member.failures().activeOnFail() == OnFail.STANDBY
            || (member.failures().hasUsedUpRestarts() && !isOptional(member)));
  }

  /**
   * Returns whether any managed service meets the condition. Services that are ordered to stay
   * stopped are skipped.
   */
  private boolean anyOrderedServiceMatches(Predicate<ServiceMachine> condition) {
    for (ServiceMachine member : members) {
      if (condition.test(member) && !isOrderedToStayStopped(member) && isManaged(member)) {
        return true;
      }
    }
    return false;
  }

  private boolean isBlockedByFailure() {
    for (ServiceMachine member : members) {
      if (member.failures().activeOnFail() == OnFail.BLOCK) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether one service of the group depends on another. A newly added service that has
   * failed and never worked has no dependents, because the other services ran without it before.
   */
  private boolean dependsOn(int dependentIndex, int dependencyIndex) {
    ServiceMachine dependency = members.get(dependencyIndex);
    return dependencyIndex < dependentIndex
        && (dependency.runsEverywhere() || !members.get(dependentIndex).runsEverywhere())
        && !dependency.failures().hasNeverPassed();
  }

  private boolean areDependenciesRunning(int memberIndex) {
    for (int j = 0; j < memberIndex; j++) {
      if (dependsOn(memberIndex, j) && !members.get(j).hasStarted()) {
        return false;
      }
    }
    return true;
  }

  private boolean isAnyDependencyUnavailable(int memberIndex) {
    for (int j = 0; j < memberIndex; j++) {
      // Skip external dependencies, because a restarted beacon considers an external service
      // stopped until it starts to monitor that service.
      if (dependsOn(memberIndex, j)
          && !Health.isExternal(members.get(j).spec())
          && (members.get(j).isUnavailable() || isAboutToRestart(j))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a service is about to restart because a new plan has changed its definition,
   * for example its command. The services that depend on it must stop first.
   */
  private boolean isAboutToRestart(int memberIndex) {
    return members.get(memberIndex).isOutdated()
        && !mustNotStartOrStop(members.get(memberIndex))
        && isTrueInAllGroupsOfService(
            memberIndex, (group, index) -> !group.isNeededByUnmanagedService(index));
  }

  /**
   * Returns whether all managed services that depend on the given service are down.
   *
   * <p>In a forced stop, a dependent that has failed to stop is treated as down, so that it does
   * not keep the other services running. The same applies on a backup with self-fencing, because
   * another node may have taken over while this machine was paused.
   *
   * <p>Before a group's first start, a failed service does not wait for exclusive dependents.
   * Nothing stops those until the group has an owner, and the first start waits for this service.
   */
  private boolean areDependentsDown(int memberIndex) {
    boolean ignoresFailedStops =
        target() == TargetState.FORCED_DOWN
            || (target() == TargetState.DOWN && desired.has(Modifier.SELF_FENCING));
    boolean ignoresExclusive =
        desired.has(Modifier.NEW)
            && target() == TargetState.LEFT_ALONE
            && members.get(memberIndex).failures().awaitsRestart();
    for (int j = memberIndex + 1; j < members.size(); j++) {
      ServiceMachine dependent = members.get(j);
      boolean isTreatedAsDown =
          dependent.isDown()
              || (ignoresFailedStops && dependent.isStuck())
              || (ignoresExclusive && !dependent.runsEverywhere());
      if (dependsOn(j, memberIndex) && isManaged(dependent) && !isTreatedAsDown) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a service must keep running because a running unmanaged service depends on it,
   * as in Pacemaker. A forced stop overrides this rule.
   */
  private boolean isNeededByUnmanagedService(int memberIndex) {
    for (int j = memberIndex + 1; j < members.size(); j++) {
      ServiceMachine dependent = members.get(j);
      if (dependsOn(j, memberIndex) && !isManaged(dependent) && !dependent.isUnavailable()) {
        return target() != TargetState.FORCED_DOWN;
      }
    }
    return false;
  }

  private boolean areAllExclusiveServicesDown() {
    for (ServiceMachine member : members) {
      if (!member.runsEverywhere() && !member.isDown()) {
        return false;
      }
    }
    return true;
  }

  private boolean isAnyExclusiveServiceStuck() {
    for (ServiceMachine member : members) {
      if (!member.runsEverywhere() && member.isStuck()) {
        return true;
      }
    }
    return false;
  }

  private boolean areAllServicesServing() {
    for (ServiceMachine member : members) {
      if (!isOrderedToStayStopped(member) && !member.isServing()) {
        return false;
      }
    }
    return true;
  }
}
