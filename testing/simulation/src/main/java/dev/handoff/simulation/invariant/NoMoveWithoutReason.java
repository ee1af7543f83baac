package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks invariant 8: no failover happens without a cause. The cause that the journal gives for a
 * handover must really have happened. The same goes for declaring a node unreachable, powering it
 * off, removing a pool member, and moving a route to its fallback gateway. {@link
 * OutsideCheckCauses} checks the entries that blame the outside check.
 *
 * <p>It excuses four cases in which the controller was misled:
 *
 * <ul>
 *   <li>{@link Excuse#FALSE_REPORT}: a peer reported a healthy node as lost.
 *   <li>{@link Excuse#FALSE_ALARM}: the outside check failed only between the nodes.
 *   <li>{@link Excuse#EARLY_DEADLINE}: a wrong clock made a stop look overdue, and the node was
 *       fenced.
 *   <li>{@link Excuse#OVERTAKEN_BEAT}: a delayed heartbeat looked like another reboot.
 * </ul>
 *
 * <p>Violations are printed as {@code no-move-without-reason}.
 */
final class NoMoveWithoutReason implements Invariant {

  /**
   * How long ago a cause may have ended and still justify a journal entry. An evaluation can be
   * paused between reading the heartbeats and committing its decision, and the node may recover
   * meanwhile.
   */
  private static final long MAX_CAUSE_AGE_NANOS = Duration.ofMinutes(4).toNanos();

  /**
   * How long after the last fault, command or expiry the controller may still move a group to a
   * better node. Twice the group's start timeouts are added to this.
   */
  private static final long MAX_REACTION_TIME_NANOS = Duration.ofMinutes(10).toNanos();

  private static final long MAX_CLOCK_ERROR_NANOS = Duration.ofMinutes(10).toNanos();

  /**
   * The times of all events that can change which node is best for a group: faults, commands, and
   * past or future expiries.
   */
  private final NavigableSet<Long> possibleCauseTimesNanos = new TreeSet<>(Set.of(0L));

  private final OutsideCheckCauses outsideCheckCauses = new OutsideCheckCauses(MAX_CAUSE_AGE_NANOS);

  @Override
  public String name() {
    return "no-move-without-reason";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    outsideCheckCauses.observe(fact, truth, violations);
    switch (fact) {
      case Fact.FaultBegan _,
          Fact.FaultEnded _,
          Fact.FaultsStopped _,
          Fact.PoolScaled _,
          Fact.CommandSent _ ->
          possibleCauseTimesNanos.add(violations.nowNanos());
      case Fact.MachineLogged(_, _, String message)
          when message.contains("is not defined any more") ->
          // The last value of a broken probe has expired, which can change the nodes' scores.
          possibleCauseTimesNanos.add(violations.nowNanos());
      case Fact.ServiceChanged(_, String node, String service, _)
          when !truth.node(node).isExclusive(service) ->
          possibleCauseTimesNanos.add(violations.nowNanos());
      case Fact.Committed commit when truth.intent() != null -> {
        OperatorIntent intent = truth.intent();
        for (ClusterEvent event : commit.events()) {
          if (event instanceof ClusterEvent.RetryBegun retry
              && hasFailingOwner(retry.group(), truth, violations.nowNanos())) {
            possibleCauseTimesNanos.add(violations.nowNanos());
          }
          checkEntry(event, commit.view(), intent.spec(), truth, violations);
          recordExpiryTimes(event, intent, truth, violations.nowNanos());
        }
      }
      case Fact.PowerOffRequested call -> checkPowerOff(call, truth, violations);
      default -> {}
    }
  }

  /**
   * Returns whether the group's owner has recently had a fault, a failed outside check or a
   * fail-count. Only then is an attempt on another node a valid reason for a move.
   */
  private boolean hasFailingOwner(String group, GroundTruth truth, long nowNanos) {
    Ledger before = truth.previousLedger();
    String owner = before == null ? null : before.journal().group(group).owner();
    if (before == null || owner == null) {
      return false;
    }
    NodeGroundTruth node = truth.node(owner);
    long sinceNanos = nowNanos - MAX_CAUSE_AGE_NANOS;
    return node.anyFault().wasTrueAnytimeSince(sinceNanos)
        || outsideCheckCauses.hasFailedSince(group, owner, sinceNanos)
        || before.spec().group(group).stream()
            .flatMap(groupSpec -> groupSpec.services().stream())
            .anyMatch(service -> node.hasFailCount(service, sinceNanos));
  }

  /**
   * Records the times at which the effects of a journal entry expire, because a group may move at
   * those times. A command expires after its lifetime, and a failure after its {@code
   * failure-timeout}. The move limit, and the pause after a failure, end after one {@code
   * limits.window}.
   */
  private void recordExpiryTimes(
      ClusterEvent event, OperatorIntent intent, GroundTruth truth, long nowNanos) {
    ClusterSpec spec = intent.spec();
    List<Duration> delays = new ArrayList<>();
    if (event instanceof ClusterEvent.OperatorActed) {
      intent
          .expiries()
          .forEach(expiry ->
              possibleCauseTimesNanos.addAll(
                  List.of(expiry.earliestNanos(), expiry.latestNanos())));
    }
    if (event instanceof ClusterEvent.MemberChanged) {
      delays.add(Duration.ZERO);
    }
    if (event instanceof ClusterEvent.HandoverBegun) {
      delays.add(spec.limits().window());
    }
    findFailedGroupOrResource(event)
        .flatMap(spec::groupOf)
        .ifPresent(group -> {
          delays.add(Duration.ZERO);
          delays.add(group.meta().failureTimeout());
          delays.add(spec.limits().window());
        });
    for (Duration delay : delays) {
      long expiresAtNanos = nowNanos + delay.toNanos();
      possibleCauseTimesNanos.add(expiresAtNanos);
      if (truth.wasControllerClockWrongSince(nowNanos - MAX_CAUSE_AGE_NANOS)) {
        possibleCauseTimesNanos.addAll(
            List.of(
                expiresAtNanos - MAX_CLOCK_ERROR_NANOS, expiresAtNanos + MAX_CLOCK_ERROR_NANOS));
      }
    }
  }

  /**
   * Returns the name of the group or resource whose failure the entry reports, or empty if the
   * entry reports no failure.
   */
  private static Optional<String> findFailedGroupOrResource(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.ResourceFailed failed -> Optional.of(failed.resource());
      case ClusterEvent.StartFailed failed -> Optional.of(failed.group());
      case ClusterEvent.AddressMoveRefused refused -> Optional.of(refused.group());
      case ClusterEvent.HandoverBegun begun when begun.cause() instanceof Cause.Cancelled ->
          Optional.of(begun.group());
      default -> Optional.empty();
    };
  }

  /**
   * Reports a violation if the controller fences a healthy node. A peer's false report may cause a
   * failover, but it excuses a power-off only if a wall clock was wrong at the same time.
   */
  private static void checkPowerOff(
      Fact.PowerOffRequested call, GroundTruth truth, Violations violations) {
    NodeGroundTruth node = truth.node(call.node());
    long sinceNanos = call.view().begunNanos() - MAX_CAUSE_AGE_NANOS;
    if (node.wasOutOfContactSince(sinceNanos) || node.anyFault().wasTrueAnytimeSince(sinceNanos)) {
      return;
    }
    if (node.wasFalselyReportedLostSince(sinceNanos)
        && truth.wasNodeOrControllerClockWrongSince(call.node(), sinceNanos)) {
      violations.excuse(Excuse.FALSE_REPORT);
    } else if (truth.wasControllerClockWrongSince(sinceNanos)
        && wasOrderedToStop(call.node(), truth)) {
      violations.excuse(Excuse.EARLY_DEADLINE);
    } else {
      violations.report(call.line() + ", but that node was healthy");
    }
  }

  /** Returns whether a handover that involves this node has ordered the node to stop the group. */
  private static boolean wasOrderedToStop(String name, GroundTruth truth) {
    Ledger ledger = truth.ledger();
    return ledger != null
        && ledger.spec().groups().stream()
            .map(GroupSpec::name)
            .filter(group -> ledger.journal().group(group).involvedNodes().contains(name))
            .flatMap(group -> truth.node(name).order(group).stream())
            .anyMatch(order -> order.role() == Role.BACKUP);
  }

  private void checkEntry(
      ClusterEvent event,
      InvocationView view,
      ClusterSpec spec,
      GroundTruth truth,
      Violations violations) {
    switch (event) {
      case ClusterEvent.HandoverBegun begun ->
          explainFalseCause(begun, view, spec, truth, violations)
              .ifPresent(why -> violations.report(begun + ", but " + why));
      case ClusterEvent.MemberChanged changed
          when changed.change() == ClusterEvent.MemberChanged.Change.REMOVED
              && !truth.isTerminated(changed.node()) ->
          violations.report(changed.node() + " was removed from its pool, but is not terminated");
      case ClusterEvent.FallbackBegun begun -> checkFallback(begun, truth, violations);
      case ClusterEvent.NodeUnreachable unreachable
          when !wasUnreachable(unreachable.node(), spec, truth, violations) ->
          violations.report(unreachable.node() + " was declared unreachable, but its beats came");
      default -> {}
    }
  }

  /**
   * Reports a violation if a route moves to its fallback gateway while its group is settled on a
   * healthy node.
   */
  private static void checkFallback(
      ClusterEvent.FallbackBegun begun, GroundTruth truth, Violations violations) {
    Ledger before = truth.previousLedger();
    Ledger ledger = Objects.requireNonNull(truth.ledger());
    JournalState.GroupState group = ledger.journal().group(begun.group());
    String owner = group.owner();
    if (owner == null
        || ledger.spec().node(owner).isEmpty() // Its pool has terminated it.
        || !group.isServedBy(owner)
        || before == null
        || before.journal().hasFallenBack(begun.group())) {
      return;
    }
    NodeGroundTruth node = truth.node(owner);
    long sinceNanos = violations.nowNanos() - MAX_CAUSE_AGE_NANOS;
    if (!ledger.intent().possiblyExcludes(begun.group(), owner)
        && ledger.spec().group(begun.group()).orElseThrow().services().stream()
            .noneMatch(service -> node.hasFailCount(service, sinceNanos))
        && !truth.hasTerminationNotice(owner)
        && node.shutdownAnnouncedNanos() < Math.max(0, sinceNanos)
        && !wasUnreachable(owner, ledger.spec(), truth, violations)) {
      violations.report(begun + ", but " + owner + " serves");
    }
  }

  /**
   * Returns why the cause that the journal gives for a handover is false, or empty if the cause is
   * plausible.
   */
  private Optional<String> explainFalseCause(
      ClusterEvent.HandoverBegun begun,
      InvocationView view,
      ClusterSpec spec,
      GroundTruth truth,
      Violations violations) {
    long nowNanos = violations.nowNanos();
    return switch (begun.cause()) {
      case Cause.NodeUnreachable cause
          when !isStillUnreachable(cause.node(), truth, nowNanos)
              && !wasUnreachable(cause.node(), spec, truth, violations) ->
          Optional.of("its beats came");
      case Cause.NodeTerminated cause when !truth.isTerminated(cause.node()) ->
          Optional.of("it is not");
      case Cause.NodeDraining cause when !truth.hasTerminationNotice(cause.node()) ->
          Optional.of("it has no notice");
      case Cause.NodeShutDown cause when truth.node(cause.node()).shutdownAnnouncedNanos() < 0 ->
          Optional.of("it never left");
      case Cause.NodeShutDown cause when !view.hasReadShutdownOf(cause.node()) ->
          Optional.of("its heartbeat announces no shutdown");
      case Cause.NodeRebooted cause
          when !hasRebooted(cause.node(), begun.group(), view, truth, violations) ->
          Optional.of("it has not");
      case Cause.ServiceFailed cause
          when !truth
              .node(cause.node())
              .hasRealFailureCause(nameOnMachine(spec, cause.resource())) ->
          Optional.of("nothing was wrong with it");
      case Cause.ServiceFailed cause when lacksRecentFailCount(cause, view, spec, truth) ->
          Optional.of("it has no fail-count there");
      // One lasting fault can make each new owner fail the check in turn.
      case Cause.OutsideCheckFailed(String node)
          when outsideCheckCauses.hasFailedSince(
              begun.group(), node, nowNanos - MAX_CAUSE_AGE_NANOS) ->
          Optional.empty();
      case Cause.BetterNode _,
          Cause.NoEligibleNode _,
          Cause.OutsideCheckFailed _,
          Cause.StartFailed _,
          Cause.TakeoverFailed _
          when lacksRecentCause(begun.group(), spec, nowNanos) ->
          Optional.of("nothing had happened or expired for " + timeSinceLastCause(nowNanos));
      default -> Optional.empty();
    };
  }

  /**
   * Returns whether an earlier journal entry has declared the node unreachable, and the node really
   * was out of contact recently. The gap in its heartbeats was checked for that entry and is not
   * checked again, because a new spec may have lengthened the heartbeat timeout since.
   */
  private static boolean isStillUnreachable(String node, GroundTruth truth, long nowNanos) {
    Ledger before = truth.previousLedger();
    return before != null
        && before.journal().presence(node) == JournalState.Presence.UNREACHABLE
        && truth.node(node).wasOutOfContactSince(nowNanos - MAX_CAUSE_AGE_NANOS);
  }

  /**
   * Returns whether the node has rebooted since it got the group. A delayed heartbeat that only
   * looks like a reboot counts too, and is recorded as an excuse.
   */
  private static boolean hasRebooted(
      String name, String group, InvocationView view, GroundTruth truth, Violations violations) {
    NodeGroundTruth node = truth.node(name);
    Ledger before = truth.previousLedger();
    if (before == null || !node.currentBoot().equals(before.journal().group(group).boot())) {
      return true;
    }
    boolean overtaken = node.wasBootReportedLate(view.boot(name));
    if (overtaken) {
      violations.excuse(Excuse.OVERTAKEN_BEAT);
    }
    return overtaken;
  }

  /**
   * Returns whether the service that a cause names has had no fail-count on its node recently, for
   * example because its failures have expired or were cleared.
   */
  private static boolean lacksRecentFailCount(
      Cause.ServiceFailed cause, InvocationView view, ClusterSpec spec, GroundTruth truth) {
    long sinceNanos = view.begunNanos() - MAX_CAUSE_AGE_NANOS;
    return spec.groups().stream()
        .flatMap(group -> group.services().stream())
        .filter(service -> service.name().equals(cause.resource()))
        .anyMatch(service -> !truth.node(cause.node()).hasFailCount(service, sinceNanos));
  }

  private static String nameOnMachine(ClusterSpec spec, String resource) {
    return spec.groupOf(resource).flatMap(group -> group.resource(resource)).orElse(null)
            instanceof Service service
        ? NodeGroundTruth.nameOnMachine(service)
        : resource;
  }

  /**
   * Returns whether the controller had reason to regard the node as unreachable.
   *
   * <p>The node must really have been down or cut off from the state store. Without a peer link,
   * its heartbeats must also have stopped for nearly a whole timeout. A gap between heartbeats is
   * not enough by itself, because a healthy node sends them less often if it has a peer link or an
   * older plan. A peer's false report counts too, and is recorded as an excuse.
   */
  private static boolean wasUnreachable(
      String name, ClusterSpec spec, GroundTruth truth, Violations violations) {
    NodeGroundTruth node = truth.node(name);
    long sinceNanos = violations.nowNanos() - MAX_CAUSE_AGE_NANOS;
    long timeoutNanos = spec.beat().timeout().toNanos();
    boolean hasPeerLink = truth.slowestBeatSettings().link() != null;
    if (node.wasOutOfContactSince(sinceNanos)
        && (hasPeerLink
            || node.hadBeatGap(timeoutNanos / 10 * 9, sinceNanos, violations.nowNanos()))) {
      return true;
    }
    // Without a peer link, the controller believes a peer's report only if the node's last
    // heartbeat looks old. A wrong clock or a slowly delivered heartbeat can make it look old.
    boolean beatMayLookOld =
        truth.wasNodeOrControllerClockWrongSince(name, sinceNanos)
            || node.wasOutOfContactSince(sinceNanos);
    boolean misledByFalseReport =
        node.wasFalselyReportedLostSince(sinceNanos) && (hasPeerLink || beatMayLookOld);
    if (misledByFalseReport) {
      violations.excuse(Excuse.FALSE_REPORT);
    }
    return misledByFalseReport;
  }

  /**
   * Returns whether the last fault, command or expiry is too long ago to explain a move of the
   * group.
   */
  private boolean lacksRecentCause(String group, ClusterSpec spec, long nowNanos) {
    Duration startTime = spec.group(group).map(GroupSpec::startTime).orElse(Duration.ZERO);
    return timeSinceLastCause(nowNanos).toNanos()
        > MAX_REACTION_TIME_NANOS + 2 * startTime.toNanos();
  }

  /**
   * Returns the time since the last event that could justify a move: a fault, a command, or the end
   * of something with a limited lifetime, such as a ban. The controller counts a lifetime from its
   * decision, and this checker from the commit, which can be up to four minutes later. A lifetime
   * that ends within the next four minutes therefore counts too, and gives a negative result.
   */
  private Duration timeSinceLastCause(long nowNanos) {
    return Duration.ofNanos(
        nowNanos
            - Objects.requireNonNull(
                possibleCauseTimesNanos.floor(nowNanos + MAX_CAUSE_AGE_NANOS)));
  }
}
