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
 *       everywhere depends only on earlier ones that also do.
 *   <li>A service starts once its dependencies run and its dependents are down. If another program
 *       removed it, its dependents may keep running.
 *   <li>A service stops if it is not wanted, has failed or has a dependency down. It waits until
 *       its dependents are down.
 *   <li>A service that several groups share waits for its dependents in all of them. It has the
 *       same dependencies in each.
 * </ul>
 */
public final class Group {

  private final GroupSpec spec;
  private final boolean managed;
  private final List<ServiceMachine> members;

  /** The other groups that have one of these members too. */
  private List<Group> sharers = List.of();

  private Desired desired = new Desired(TargetState.LEFT_ALONE, Set.of(), List.of());

  Group(GroupSpec spec, List<ServiceMachine> members) {
    this.spec = spec;
    this.managed = spec.isManaged();
    this.members = new ArrayList<>(members);
  }

  /** Notes which of the plan's groups share a service with this one. */
  void findSharers(List<Group> all) {
    sharers =
        all.stream()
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
  List<ServiceMachine> controlled() {
    return members.stream()
        .filter(m -> isManaged(m) && !m.isEverywhere() && !Health.isExternal(m.spec()))
        .toList();
  }

  /**
   * A group's desired state.
   *
   * @param stopped resources that stay down although the target is up
   */
  public record Desired(TargetState target, Set<Modifier> modifiers, List<String> stopped) {
    boolean has(Modifier modifier) {
      return modifiers.contains(modifier);
    }
  }

  /** A circumstance that changes how a group reaches its target. */
  public enum Modifier {
    /** The services that run everywhere stop too. */
    EVERYWHERE_DOWN,
    /**
     * The beacon was paused, and no reply has confirmed the target since. Exclusive services are
     * left alone, unless the stop is forced.
     */
    UNCONFIRMED,
    /** The spec has self-fencing, so a second instance is worse than an unclean stop. */
    SELF_FENCING,
    /** The addresses have just moved, and stay on the interface while packets may still come. */
    PACKETS_LAG,

    /** The group has never had an owner. Its first start may wait for a person to stop a copy. */
    NEW
  }

  /** Takes all steps that are possible now. */
  void advance(Desired to, long nowNanos, Outbox out) {
    desired = to;
    for (ServiceMachine member : members) {
      member.recheckWhenBroken(desired.has(Modifier.NEW) && !member.isEverywhere());
    }
    if (!managed) {
      watchExternalServices(nowNanos, out);
      return;
    }
    for (int i = members.size() - 1; i >= 0; i--) {

      stopIfNeeded(i, nowNanos, out);
    }
    for (int i = 0; i < members.size(); i++) {
      startIfPossible(i, nowNanos, out);
    }
  }

  /**
   * Begins to monitor the external services that every node checks. Their start changes nothing on
   * the machine, and without it an unmanaged group would report them as stopped.
   */
  private void watchExternalServices(long nowNanos, Outbox out) {
    for (ServiceMachine member : members) {
      if (Health.isExternal(member.spec())
          && member.isEverywhere()
          && wanted(member)
          && member.mayStart(nowNanos)) {
        member.start(nowNanos, out);
      }
    }
  }

  /** Returns whether every service that must stop is down or stuck. */
  boolean isQuiet() {
    return members.stream().allMatch(m -> !isManaged(m) || wanted(m) || m.isDown() || m.isStuck());
  }

  /** Returns the node's progress on this group's order. */
  Progress progress() {
    if (!managed && !exclusiveAllDown()) {
      return Progress.UNMANAGED;
    }
    return switch (target()) {
      case LEFT_ALONE -> {
        if (exclusiveAllDown()) {
          yield Progress.BACKUP;
        }
        yield allServe() ? Progress.ACTIVE : Progress.STOPPING;
      }
      case UP -> progressUp();
      case DOWN, FORCED_DOWN -> {
        if (exclusiveAllDown()) {
          yield Progress.BACKUP;
        }
        boolean stuck = anyExclusiveStuck() || (isBlocked() && target() == TargetState.DOWN);
        yield stuck ? Progress.STOP_FAILED : Progress.STOPPING;
      }
    };
  }

  private Progress progressUp() {
    if (anyExclusiveStuck()) {
      return Progress.STOP_FAILED;
    }
    if (hasGivenUp() || isStoppedByFailure()) {
      boolean atRest =
          members.stream()
              .filter(m -> !m.isEverywhere())
              .allMatch(m -> m.isDown() || (wanted(m) && m.isRunning()));
      return atRest ? Progress.FAILED : Progress.STOPPING;
    }
    if (allServe() && !isBlocked()) {
      return Progress.ACTIVE;
    }
    return anyRequired(FailureTracker::isAtThreshold) ? Progress.RETRYING : Progress.STARTING;
  }

  private void stopIfNeeded(int i, long nowNanos, Outbox out) {
    ServiceMachine member = members.get(i);
    if (isLeftAlone(member)) {
      return;
    }
    boolean wanted = wanted(member);
    if (wanted && member.isStuck()) {
      // This service or an earlier one has failed, and its restart waits for this stop.
      FailureTracker failures = member.failures();
      if (failures.awaitsRestart() || aDependencyIsOut(i)) {
        failures.restartFailed(
            Objects.requireNonNullElse(failures.problem(), "its stop fails"), nowNanos);
      }
      member.reinspect(nowNanos, out);
    } else if (!wanted && member.isDown()) {
      clearProblemOnABackup(member);
    } else if ((!wanted || member.mustStop() || aDependencyIsOut(i))
        && holdsInEachGroup(i, Group::isFreeToStop)) {
      member.stop(desired.has(Modifier.PACKETS_LAG) && !member.isEverywhere(), nowNanos, out);
    }
  }

  private void clearProblemOnABackup(ServiceMachine member) {
    if (target() == TargetState.DOWN) {
      member.clearProblem();
    }
  }

  private void startIfPossible(int i, long nowNanos, Outbox out) {
    ServiceMachine member = members.get(i);
    if (!isLeftAlone(member)
        && wanted(member)
        && member.mayStart(nowNanos)
        && dependenciesRun(i)
        && holdsInEachGroup(i, Group::isFreeToStart)) {
      member.start(nowNanos, out);
    }
  }

  private boolean isFreeToStop(int i) {
    return dependentsAreDown(i) && !isHeldUp(i);
  }

  private boolean isFreeToStart(int i) {
    // Before the first decision, the dependents of a service that runs everywhere are not stopped.
    // If it waited for them, the node could not become the owner of what it already runs.
    return members.get(i).isRemoved()
        || Health.isExternal(members.get(i).spec())
        || target() == TargetState.LEFT_ALONE
        || dependentsAreDown(i);
  }

  /**
   * Returns whether a condition holds for a member in each group that has it. Two groups have a
   * container each, and share Docker. If one of them restarted Docker alone, the other's container
   * would be down while its group believes that it runs.
   */
  private boolean holdsInEachGroup(int i, BiPredicate<Group, Integer> condition) {
    for (Group other : sharers) {
      int there = other.members.indexOf(members.get(i));
      if (there >= 0 && !condition.test(other, there)) {
        return false;
      }
    }
    return condition.test(this, i);
  }

  private boolean isManaged(ServiceMachine member) {
    return spec.options(member.spec().name()).managed();
  }

  private boolean isLeftAlone(ServiceMachine member) {
    boolean blocked =
        member.failures().hold() == OnFail.BLOCK && target() != TargetState.FORCED_DOWN;
    if (blocked || !isManaged(member)) {
      return true;
    }
    return switch (target()) {
      case LEFT_ALONE -> !member.isEverywhere();
      case UP, DOWN -> desired.has(Modifier.UNCONFIRMED) && !member.isEverywhere();
      case FORCED_DOWN -> false;
    };
  }

  private boolean wanted(ServiceMachine member) {
    if (member.failures().hold() == OnFail.STOP) {
      return false;
    }
    return member.isEverywhere()
        ? !desired.has(Modifier.EVERYWHERE_DOWN)
        : target() == TargetState.UP && !hasGivenUp() && !isStoppedAlone(member);
  }

  /** Returns whether {@code on-fail: stop} has stopped a service that should run here. */
  private boolean isStoppedByFailure() {
    for (ServiceMachine member : members) {
      if (member.failures().hold() == OnFail.STOP && !isStoppedAlone(member)) {
        return true;
      }
    }
    return false;
  }

  private boolean isStoppedAlone(ServiceMachine member) {
    return desired.stopped().contains(member.spec().name());
  }

  private TargetState target() {
    return desired.target();
  }

  /**
   * Returns whether a service has failed too often to retry here. Only counters and thresholds
   * decide, so a cleanup is enough to start over.
   */
  private boolean hasGivenUp() {
    return anyRequired(f -> f.hold() == OnFail.STANDBY || (f.isAtThreshold() && !f.keepsTrying()));
  }

  /** Whether the failures of a service that is to run here meet a condition. */
  private boolean anyRequired(Predicate<FailureTracker> condition) {
    for (ServiceMachine member : members) {
      if (condition.test(member.failures()) && !isStoppedAlone(member) && isManaged(member)) {
        return true;
      }
    }
    return false;
  }

  private boolean isBlocked() {
    for (ServiceMachine member : members) {
      if (member.failures().hold() == OnFail.BLOCK) {
        return true;
      }
    }
    return false;
  }

  /** The services after an added one ran without it before, and go on so if it does not work. */
  private boolean dependsOn(int later, int earlier) {
    ServiceMachine needed = members.get(earlier);
    return earlier < later
        && (needed.isEverywhere() || !members.get(later).isEverywhere())
        && !needed.failures().hasNeverPassed();
  }

  private boolean dependenciesRun(int i) {
    for (int j = 0; j < i; j++) {
      if (dependsOn(i, j) && !members.get(j).isRunning()) {
        return false;
      }
    }
    return true;
  }

  private boolean aDependencyIsOut(int i) {
    for (int j = 0; j < i; j++) {
      // A restarted beacon takes an external service for stopped, until it has begun to check it.
      if (dependsOn(i, j)
          && !Health.isExternal(members.get(j).spec())
          && (members.get(j).isOut() || isAboutToRestart(j))) {
        return true;
      }
    }
    return false;
  }

  /** A plan gives a service another command. It can stop only after its dependents have. */
  private boolean isAboutToRestart(int i) {
    return members.get(i).isOutdated()
        && !isLeftAlone(members.get(i))
        && holdsInEachGroup(i, (group, at) -> !group.isHeldUp(at));
  }

  /**
   * In a forced stop, a stuck service must not keep the others up. Nor must it with self-fencing:
   * the machine may have been paused while another node took over.
   */
  private boolean dependentsAreDown(int i) {
    boolean urgent =
        target() == TargetState.FORCED_DOWN
            || (target() == TargetState.DOWN && desired.has(Modifier.SELF_FENCING));
    for (int j = i + 1; j < members.size(); j++) {
      ServiceMachine dependent = members.get(j);
      boolean gone = dependent.isDown() || (urgent && dependent.isStuck());
      if (dependsOn(j, i) && isManaged(dependent) && !gone) {
        return false;
      }
    }
    return true;
  }

  /** A running unmanaged service keeps earlier ones up, as in Pacemaker. */
  private boolean isHeldUp(int i) {
    for (int j = i + 1; j < members.size(); j++) {
      ServiceMachine dependent = members.get(j);
      if (dependsOn(j, i) && !isManaged(dependent) && !dependent.isOut()) {
        return target() != TargetState.FORCED_DOWN;
      }
    }
    return false;
  }

  private boolean exclusiveAllDown() {
    for (ServiceMachine member : members) {
      if (!member.isEverywhere() && !member.isDown()) {
        return false;
      }
    }
    return true;
  }

  private boolean anyExclusiveStuck() {
    for (ServiceMachine member : members) {
      if (!member.isEverywhere() && member.isStuck()) {
        return true;
      }
    }
    return false;
  }

  private boolean allServe() {
    for (ServiceMachine member : members) {
      if (!isStoppedAlone(member) && !member.isServing()) {
        return false;
      }
    }
    return true;
  }
}
