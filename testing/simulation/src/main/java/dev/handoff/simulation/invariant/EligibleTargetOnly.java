package dev.handoff.simulation.invariant;

import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant 2: an address moves only to a node that was alive, eligible and not failed at
 * the time of the commit. Each cloud call is judged by what the controller could know: the
 * operators' commands and the journal up to the commit that permitted the call, and the heartbeats
 * that the evaluation had read. The checker also verifies that the controller cancels a standby
 * only if the switchover can have failed.
 *
 * <p>It excuses three cases:
 *
 * <ul>
 *   <li>{@link Excuse#BLOCKED_GROUP}: {@code on-fail: block} keeps a group and its addresses where
 *       they are, even on a banned node.
 *   <li>{@link Excuse#FAILED_MOVE}: the cloud has failed a switchover, so the addresses return to
 *       the old owner, even if that node is banned.
 *   <li>{@link Excuse#WRONG_CLOCK}: the controller's clock was wrong, so a dead node looked alive
 *       for longer.
 * </ul>
 *
 * <p>Violations are printed as {@code eligible-target-only}.
 */
final class EligibleTargetOnly implements Invariant {
  /**
   * How long a failed cloud call can still take effect, or delay the next call. A fault that ended
   * this long before a switchover can still have made the switchover fail.
   */
  private static final Duration FAULT_AFTEREFFECT = Duration.ofMinutes(1);

  private static final Duration PROBATION = Duration.ofSeconds(10);

  /** A switchover of a group away from the node {@code from}. */
  private record Switchover(String group, String from) {}

  /**
   * For each switchover, the time until which it may be rolled back. The value is {@code
   * Long.MAX_VALUE} until a new owner serves the group.
   */
  private final Map<Switchover, Long> rollbackDeadlinesNanos = new HashMap<>();

  private final ControllerDisruptions disruptions = new ControllerDisruptions();

  /** For each node, when an operator last put it on standby or banned a group from it. */
  private final Map<String, Long> standbyOrBanAtNanos = new HashMap<>();

  /** For each group, when a new spec last changed one of its services. */
  private final Map<String, Long> servicesChangedAtNanos = new HashMap<>();

  /**
   * When any outside check last failed. This is tracked separately because a firewall rule that
   * drops clients does not count as a fault in {@link NodeGroundTruth#anyFault}.
   */
  private long outsideCheckFailedAtNanos = Long.MIN_VALUE;

  /**
   * When the dry run of an address move last failed. A mistyped address in the spec can cause that
   * without any injected fault.
   */
  private long dryRunFailedAtNanos;

  @Override
  public String name() {
    return "eligible-target-only";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    disruptions.observe(fact, violations.nowNanos());
    if (fact instanceof Fact.Committed commit) {
      checkCancelledStandbys(commit, truth, violations);
      recordChangedServices(truth, violations.nowNanos());
      commit.events().forEach(event -> recordStandbyOrBan(event, violations.nowNanos()));
      commit.events().forEach(event -> updateRollbackWindows(event, truth, violations.nowNanos()));
    }
    if (fact instanceof Fact.OutsideCheckRan check && !check.passed()) {
      outsideCheckFailedAtNanos = violations.nowNanos();
    }
    if (fact instanceof Fact.DryRunFailed) {
      dryRunFailedAtNanos = violations.nowNanos();
    }
    if (!(fact instanceof Fact.MoveRequested request)) {
      return;
    }
    Ledger ledger = truth.ledgerAtVersion(request.view().recordVersion());
    if (ledger == null) {
      violations.report(
          "function " + request.view().invocationNumber() + " calls without a record");
      return;
    }
    GroupSpec group = ledger.spec().group(request.group()).orElseThrow();
    MoveCall call =
        new MoveCall(
            request.node(),
            group,
            request.view(),
            ledger,
            truth,
            servicesChangedAtNanos.get(group.name()),
            violations.nowNanos());
    Optional<String> obstacle = call.findObstacle(request.address());
    if (obstacle.isPresent() && call.isBlockedOnTarget()) {
      violations.excuse(Excuse.BLOCKED_GROUP);
    } else if (obstacle.isPresent()
        && couldCloudFaultExplainRollback(request.node())
        && call.mayKeepAfterFailedSwitchover(request.address())) {
      violations.excuse(Excuse.FAILED_MOVE);
    } else if (obstacle.isPresent()) {
      violations.report(request.line() + ", but " + obstacle.get());
      return;
    }
    if (truth.wasKnownToBeUnreachable(request.node(), request.view())
        && !call.targetServesInFailsafe()) {
      if (truth.wasControllerClockWrongSinceLastBeat(request.node())) {
        violations.excuse(Excuse.WRONG_CLOCK);
      } else {
        violations.report(request.line() + ", but that node was known to be unreachable");
      }
    }
  }

  private void recordChangedServices(GroundTruth truth, long nowNanos) {
    Ledger before = truth.previousLedger();
    Ledger after = truth.ledger();
    if (before == null || after == null || before.spec().equals(after.spec())) {
      return;
    }
    for (GroupSpec group : after.spec().groups()) {
      before
          .spec()
          .group(group.name())
          .filter(former -> !former.services().equals(group.services()))
          .ifPresent(_ -> servicesChangedAtNanos.put(group.name(), nowNanos));
    }
  }

  private void recordStandbyOrBan(ClusterEvent event, long nowNanos) {
    switch (event) {
      case ClusterEvent.OperatorActed(OperatorCommand.Standby(String node, _), _) ->
          standbyOrBanAtNanos.put(node, nowNanos);
      case ClusterEvent.OperatorActed(OperatorCommand.Ban(_, String node, _, _), _)
          when node != null ->
          standbyOrBanAtNanos.put(node, nowNanos);
      default -> {}
    }
  }

  /**
   * Updates the deadlines for rolling back the group's switchovers. A switchover has no deadline
   * while the group is being handed over. It gets one, {@link #rollbackWindow} later, when a new
   * owner serves the group. Any handover away from a node on standby counts as a switchover, even
   * if the node fails before the handover begins, because the probation starts with the command.
   */
  private void updateRollbackWindows(ClusterEvent event, GroundTruth truth, long nowNanos) {
    if (event instanceof ClusterEvent.HandoverBegun(String group, String from, _, _, Cause cause)) {
      rollbackDeadlinesNanos
          .keySet()
          .removeIf(switchover ->
              switchover.group().equals(group) && !mayStillBeRolledBack(switchover, nowNanos));
      rollbackDeadlinesNanos.replaceAll(
          (switchover, until) -> switchover.group().equals(group) ? Long.MAX_VALUE : until);
      // The event names no former owner if that node had not finished starting the group.
      String left = from == null && cause instanceof Cause.NodeStandby(String node) ? node : from;
      if (left != null && (cause.isSwitchover() || isOnStandby(left, truth))) {
        rollbackDeadlinesNanos.put(new Switchover(group, left), Long.MAX_VALUE);
      }
    } else if (event instanceof ClusterEvent.OwnerChanged ownerChange) {
      long endNanos = nowNanos + rollbackWindow(truth).toNanos();
      rollbackDeadlinesNanos.replaceAll((switchover, until) ->
          switchover.group().equals(ownerChange.group()) ? Math.min(until, endNanos) : until);
    }
  }

  /**
   * Returns how long after a switchover the group may still be rolled back. Detecting a failure
   * during the probation can take a minute, or longer if the heartbeats are slow.
   */
  private static Duration rollbackWindow(GroundTruth truth) {
    Ledger ledger = truth.ledger();
    var beat = (ledger == null ? truth.initialSpec() : ledger.spec()).beat();
    Duration untilUnreachable = beat.interval().plus(beat.quietDelay()).plus(beat.timeout());
    return PROBATION.plus(Collections.max(List.of(FAULT_AFTEREFFECT, untilUnreachable)));
  }

  private static boolean isOnStandby(String node, GroundTruth truth) {
    Ledger ledger = truth.ledger();
    return ledger != null && ledger.intent().isOnStandby(node);
  }

  private boolean mayStillBeRolledBack(Switchover switchover, long nowNanos) {
    Long untilNanos = rollbackDeadlinesNanos.get(switchover);
    return untilNanos != null
        && (nowNanos <= untilNanos || couldCloudFaultExplainRollback(switchover.from()));
  }

  /**
   * Reports a violation if the controller has cancelled a node's standby by itself, although the
   * switchover away from that node cannot have failed.
   */
  private void checkCancelledStandbys(
      Fact.Committed commit, GroundTruth truth, Violations violations) {
    Ledger before = truth.previousLedger();
    for (ClusterEvent event : commit.events()) {
      if (before != null
          && event instanceof ClusterEvent.OperatorActed(OperatorCommand.Online online, _)
          && !online.equals(truth.commandOf(commit.view()))
          && before.spec().groups().stream()
              .noneMatch(group ->
                  mayStayOnOrReturnTo(group.name(), online.node(), before, violations.nowNanos())
                      && couldSwitchoverHaveFailed(group, online.node(), before, truth))) {
        violations.report(
            "the standby of " + online.node() + " was withdrawn, but no switchover had failed");
      }
    }
  }

  /**
   * Returns whether the group has not finished leaving the node, or has left so recently that the
   * switchover may still be rolled back.
   */
  private boolean mayStayOnOrReturnTo(String group, String node, Ledger ledger, long nowNanos) {
    return ledger.journal().group(group).involvedNodes().contains(node)
        || mayStillBeRolledBack(new Switchover(group, node), nowNanos);
  }

  /**
   * Returns whether anything can have made the switchover away from {@code from} fail: a cloud
   * fault, a failed outside check, or a fault on any other node.
   */
  private boolean couldSwitchoverHaveFailed(
      GroupSpec group, String from, Ledger ledger, GroundTruth truth) {
    long sinceNanos = standbyOrBanAtNanos.getOrDefault(from, 0L) - FAULT_AFTEREFFECT.toNanos();
    return couldCloudFaultExplainRollback(from)
        || outsideCheckFailedAtNanos >= sinceNanos
        || ledger.spec().nodes().stream()
            .filter(node -> !node.name().equals(from))
            .map(node -> truth.node(node.name()))
            .anyMatch(node ->
                node.anyFault().wasTrueAnytimeSince(sinceNanos)
                    || node.mayHaveSeemedOfflineSince(sinceNanos)
                    || group.services().stream().anyMatch(node::hasRealFailureCause));
  }

  /**
   * Returns whether the cloud can have failed a switchover away from this node. A cloud fault or a
   * failed dry run is ignored if it ended more than a minute before the node's latest standby or
   * ban.
   */
  private boolean couldCloudFaultExplainRollback(String node) {
    long sinceNanos = standbyOrBanAtNanos.getOrDefault(node, 0L) - FAULT_AFTEREFFECT.toNanos();
    return Math.max(disruptions.handoversDelayedUntilNanos(), dryRunFailedAtNanos)
        > Math.max(0, sinceNanos);
  }

  /**
   * A cloud call that moves one of a group's addresses to {@code target}, with what the controller
   * could know when it made the call.
   *
   * @param servicesChangedAtNanos when a new spec last changed one of the group's services, or null
   *     if that has never happened
   */
  private record MoveCall(
      String target,
      GroupSpec group,
      InvocationView view,
      Ledger ledger,
      GroundTruth truth,
      @Nullable Long servicesChangedAtNanos,
      long nowNanos) {
    /** Returns why the address must not move to the target, or empty if the move is allowed. */
    Optional<String> findObstacle(String address) {
      return ledger
          .findCertainExclusion(group.name(), target, truth, nowNanos)
          .or(() -> findReasonTargetCannotRunGroup(address));
    }

    /**
     * Returns whether the target is the group's previous owner, and may keep the address after a
     * failed switchover. A ban does not prevent that, but the node must be online, able to run the
     * group, and not on standby.
     */
    boolean mayKeepAfterFailedSwitchover(String address) {
      return ledger.journal().staysOnOrReturnsTo(group.name(), target)
          && !ledger.intent().isOnStandby(target)
          && ledger.journal().presence(target) == JournalState.Presence.ONLINE
          && findReasonTargetCannotRunGroup(address).isEmpty();
    }

    /**
     * Returns why the target cannot run the group, or empty if it can. Bans, standbys and whether
     * the node is online are not considered here.
     */
    private Optional<String> findReasonTargetCannotRunGroup(String address) {
      return Optional.of("the spec forbids it")
          .filter(_ -> ledger.intent().isExcludedBySpec(group.name(), target))
          .or(() -> findExcludingFailure(address).filter(_ -> !isLastResort()))
          .or(this::findPlanRefusal);
    }

    /**
     * Describes a failure on the target that must keep this address away, or returns empty if there
     * is none. A failed start counts, and so does a failed service that is listed before the
     * address in the group. A service listed after the address does not count, because the address
     * does not depend on it.
     */
    private Optional<String> findExcludingFailure(String address) {
      List<String> failedServicesBeforeAddress =
          group.resources().stream()
              .takeWhile(resource -> !resource.name().equals(address))
              .filter(resource ->
                  resource instanceof Service service
                      && truth.node(target).isAtMigrationThreshold(group, service))
              .map(Resource::name)
              .toList();
      return ledger
          .journal()
          .failuresOn(target)
          .filter(failure ->
              failure.excludesNode() && failure.expiry().isCertainlyInForce(truth, nowNanos))
          .filter(failure -> failure.boot().equals(truth.node(target).currentBoot()))
          .filter(failure -> !mayBeClearedByNewSpec(failure))
          .map(JournalState.Failure::target)
          .filter(name -> name.equals(group.name()) || failedServicesBeforeAddress.contains(name))
          .findFirst()
          .map(name -> name + " has failed there");
    }

    /**
     * Returns whether a new spec may have cleared the failure. Changing a service clears its
     * group's failures once the nodes have confirmed the new spec, and no journal entry records
     * that.
     */
    private boolean mayBeClearedByNewSpec(JournalState.Failure failure) {
      return truth.specChangedBetween(controllerKnowledgeCutoffNanos(), nowNanos)
          || (servicesChangedAtNanos != null
              && failure.recordedNanos()
                  <= servicesChangedAtNanos + GroundTruth.MAX_CONTROLLER_LAG.toNanos());
    }

    /**
     * Returns a reason if the target has refused its plan and would have to start the group, and
     * empty otherwise. A node that already serves the group under its previous plan may still get
     * an address back.
     */
    private Optional<String> findPlanRefusal() {
      JournalState.GroupState state = ledger.journal().group(group.name());
      boolean alreadyServes = state.isMovingOnlyAddresses() || state.isServedBy(target);
      return view.beat(target)
          .filter(
              beat -> !alreadyServes && refusesPlan(beat) && reportsExclusiveServicesStopped(beat))
          .map(_ -> "it cannot use its plan");
    }

    private boolean reportsExclusiveServicesStopped(Beat beat) {
      return !group.exclusiveServices().isEmpty()
          && group.exclusiveServices().stream()
              .flatMap(service -> beat.resource(service.name()).stream())
              .allMatch(report -> report.state() == ResourceReport.State.STOPPED);
    }

    /** Returns whether the node reports that it could not start a service that the group needs. */
    private boolean reportsThatItCannotStart(Beat beat) {
      return group.services().stream()
          .filter(service -> group.requiresResource(service.name()))
          .flatMap(service -> beat.resource(service.name()).stream())
          .anyMatch(report ->
              report.obstacle() != null && report.state() != ResourceReport.State.RUNNING);
    }

    private boolean refusesPlan(Beat beat) {
      return !group.services().isEmpty() && beat.beacon().refusesPlan();
    }

    /**
     * Returns whether {@code when-all-fail: retry} lets the target have the group despite its
     * failures. That is the case if the target is serving the group again, or if no node is ready
     * to take over.
     */
    private boolean isLastResort() {
      return ledger.spec().keepsTrying()
          && (targetReportsGroupActive()
              || view.beats().stream()
                  .noneMatch(
                      beat -> !isReportedInFailsafe(beat.node()) && isReadyToTakeOver(beat)));
    }

    /**
     * Returns whether a peer reports that the node is in failsafe mode, which means that the node
     * has lost the state store but keeps serving by means of the peer link.
     */
    private boolean isReportedInFailsafe(String node) {
      return view.beats().stream()
          .anyMatch(
              peer -> peer.link() != null && peer.link().state(node) == LinkReport.State.FAILSAFE);
    }

    private boolean targetReportsGroupActive() {
      return view.beat(target)
          .flatMap(beat -> beat.group(group.name()))
          .filter(report -> report.progress() == Progress.ACTIVE)
          .isPresent();
    }

    /**
     * Returns whether the node that sent this heartbeat could certainly take over the group. The
     * result is false if the operators' commands, the journal or the heartbeat show any possible
     * obstacle.
     */
    private boolean isReadyToTakeOver(Beat beat) {
      String name = beat.node();
      NodeGroundTruth node = truth.node(name);
      return !ledger.mayBeOffline(name, truth, nowNanos)
          && !beat.beacon().shuttingDown()
          && ledger.spec().followedBy(group.name()).stream()
              .allMatch(check -> Probe.Primary.PASSES.equals(beat.attributes().get(check.name())))
          && !ledger.intent().possiblyExcludes(group.name(), name)
          && !ledger.mayBeExcludedByFailedStart(
              group, name, truth, controllerKnowledgeCutoffNanos())
          && group.services().stream()
              .noneMatch(service -> node.hasFailCount(service, controllerKnowledgeCutoffNanos()))
          && !node.isOnStandbyAfterFailure(ledger.spec(), controllerKnowledgeCutoffNanos())
          && !refusesPlan(beat)
          && !reportsThatItCannotStart(beat)
          && !(beat.beacon().isSelfFenced() && reportsExclusiveServicesStopped(beat))
          && !ledger.journal().wasMoveRefused(group.name(), name)
          && ledger.spec().constraints().stream()
              .noneMatch(constraint ->
                  constraint instanceof Constraint.ByRule rule
                      && !OperatorIntent.namesNode(rule.rule())
                      && ledger.intent().groupOf(rule.group()).equals(group.name()))
          && group.services().stream()
              .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
              .allMatch(service ->
                  beat.resource(service.name())
                      .filter(report -> report.state() == ResourceReport.State.RUNNING)
                      .isPresent());
    }

    /**
     * Returns whether the target owns the group and has a failed service with {@code on-fail:
     * block}. The group and its addresses then stay on the target, even if it is banned.
     */
    boolean isBlockedOnTarget() {
      return target.equals(ledger.journal().group(group.name()).owner())
          && truth.node(target).isBlocked(group, controllerKnowledgeCutoffNanos());
    }

    /**
     * Returns whether the target still serves the group in failsafe mode. Its heartbeats do not
     * reach the state store, but a peer hears it, so an address may be moved back to it.
     */
    boolean targetServesInFailsafe() {
      return targetReportsGroupActive() && isReportedInFailsafe(target);
    }

    /**
     * Returns the time up to which the evaluation must have learned of changes on the nodes. It may
     * not know of later changes, such as a fail-count that has just been cleared.
     */
    private long controllerKnowledgeCutoffNanos() {
      return view.begunNanos() - GroundTruth.MAX_CONTROLLER_LAG.toNanos();
    }
  }
}
