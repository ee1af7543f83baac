package dev.handoff.controller.handover;

import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.handover.Holders.StopStatus;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Availability;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Hold;
import dev.handoff.events.Order;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.WarningKind;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that moves a group to the node that placement has chosen. It guarantees that
 * <em>no node is ordered to start a group while another node may be running it</em>. Start reading
 * at {@link #advance}. {@link Phase} and internals/handover.md describe the states.
 *
 * <p>A step depends only on the record and on what this evaluation has read, so any evaluation can
 * continue the work of one that crashed.
 */
public final class Handovers {

  /**
   * The interval at which the controller polls the cloud to see whether a call has taken effect.
   */
  public static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  /**
   * The interval at which the controller polls the cloud to confirm a power-off. It is longer than
   * {@link #POLL_INTERVAL}, because a power-off takes many seconds and each poll counts against the
   * API's rate limit.
   */
  static final Duration FENCE_POLL_INTERVAL = Duration.ofSeconds(1);

  /** How long a power-off may stay unconfirmed without an alert. */
  private static final Duration FENCE_TIMEOUT = Duration.ofMinutes(1);

  private Handovers() {}

  /** Returns the next step of a group. */
  public static Step advance(HandoverContext context, Assignment stored) {
    if (!context.group().isManaged()) {
      return new Step.NoChange(stored);
    }
    // A cloud call that may still be in progress delays the next address move. Lift that delay if
    // the cloud has answered our calls, and another evaluation has seen the addresses arrive. In
    // the Moving phase, this evaluation looks them up itself.
    Assignment assignment =
        context.hasMadeMoveCalls()
                && !(stored.phase() instanceof Phase.Moving)
                && stored.haveAddressesArrived()
            ? AddressCheck.markMoveCallsFinished(context, stored)
            : stored;
    if (!assignment.otherHolders().isEmpty()) {
      assignment =
          Holders.withoutClearedHolders(
              context, extendStopDeadlineUntilNodesMayStop(context, assignment));
    }
    Optional<Step> addressesFirstStep = AddressesFirst.findNextStep(context, assignment);
    if (addressesFirstStep.isPresent()) {
      return addressesFirstStep.get();
    }
    Optional<Cause> cause = HandoverStart.findHandoverCause(context, assignment);
    if (cause.isPresent()) {
      return HandoverStart.startHandover(context, assignment, cause.get(), null);
    }
    if (assignment.owner() != null && context.placement().node() == null) {
      // No node can take over, so leave the group with its unreachable owner and wait.
      return new Step.WaitForNode(assignment);
    }
    Assignment placed =
        assignment.owner() == null
            ? assignment
            : assignment.withInactive(context.placement().inactive());
    return switch (assignment.phase()) {
      case Phase.Stopped _ -> new Step.NoChange(assignment);
      case Phase.Releasing releasing ->
          advanceReleasingPhase(context, placed, releasing.handover());
      case Phase.Waiting waiting -> advanceWaitingPhase(context, placed, waiting);
      case Phase.Moving moving -> advanceMovingPhase(context, placed, moving);
      case Phase.Starting starting -> advanceStartingPhase(context, placed, starting);
      case Phase.Settled _, Phase.PartiallyActive _ ->
          assignment.inactive().containsAll(placed.inactive())
              ? advanceRunningGroup(context, assignment)
              : markSettledOrPartiallyActive(context, placed);
    };
  }

  /**
   * Returns the assignment with a restarted stop deadline if a reachable node that must stop the
   * group cannot begin to do so yet. Either it has no stored backup order, or {@code on-fail:
   * block} makes it wait for an operator.
   */
  private static Assignment extendStopDeadlineUntilNodesMayStop(
      HandoverContext context, Assignment assignment) {
    if (assignment.phase() instanceof Phase.Releasing(Handover handover, _)) {
      for (String node : assignment.otherHolders()) {
        Order order = context.orders().get(node);
        boolean awaitsOrder =
            context.reportOf(node).isPresent()
                && (order == null || order.epoch() < assignment.epoch());
        if (awaitsOrder || isBlockedByFailure(context, node)) {
          return assignment.withPhase(
              HandoverStart.createReleasingPhase(context, assignment, handover));
        }
      }
    }
    return assignment;
  }

  /**
   * Returns whether a reachable node reports that a failure with {@code on-fail: block} keeps it
   * from stopping the group. A failure that an operator has just cleared still counts, until the
   * node has read its new orders.
   */
  private static boolean isBlockedByFailure(HandoverContext context, String node) {
    return context
        .reportOf(node)
        .filter(report -> report.progress() == Progress.STOP_FAILED && report.isBlocked(Map.of()))
        .isPresent();
  }

  /**
   * Returns the next step of the Releasing phase, which waits until the other nodes have stopped
   * the group, fences them if necessary, and then moves the addresses.
   */
  static Step advanceReleasingPhase(
      HandoverContext context, Assignment assignment, Handover handover) {
    if (Sequencing.findGroupToStopFirst(context.record(), context.group().name()).isPresent()) {
      // Wait until the dependent group has stopped. Meanwhile, the nodes are ordered to leave this
      // group as it is, because the dependent group still needs it.
      return new Step.WaitForNode(assignment);
    }
    List<String> unclean = Holders.otherHoldersInState(context, assignment, StopStatus.UNCLEAN);
    if (!unclean.isEmpty()) {
      return fenceNodeOrHoldGroup(context, assignment, unclean.getFirst(), handover);
    }
    if (!Holders.otherHoldersInState(context, assignment, StopStatus.STOPPING).isEmpty()) {
      return new Step.WaitForNode(assignment);
    }
    Assignment next = assignment.withHold(null);
    if (next.owner() == null) {
      List<String> reasons = context.placement().reasons();
      return Step.Advance.to(
          next.withPhase(new Phase.Stopped(reasons)),
          new ClusterEvent.GroupStopped(
              context.group().name(), assignment.epoch(), handover.cause(), reasons));
    }
    String awaitedGroup = context.placement().awaits();
    boolean restarts = handover.cause() instanceof Cause.OrderedAfter;
    // When a group returns after a failed move, start its services without waiting for the
    // addresses. For example, if the cloud's API failed just after the dry run, the addresses never
    // left, and waiting for confirmation would keep the group down for as long as the API is down.
    boolean overlap = context.group().overlap() || handover.cause() instanceof Cause.MoveFailed;
    if ((overlap || restarts || awaitedGroup != null) && !next.otherHolders().isEmpty()) {
      return awaitStartOrderRevocation(next);
    }
    if (awaitedGroup != null) {
      return Step.Advance.to(next.withPhase(new Phase.Waiting(handover, awaitedGroup)));
    }
    Phase.Moving moving =
        new Phase.Moving(handover, null, overlap, handover.arrived(), null, false);
    next = next.withPhase(moving);
    return handover.arrived() != null || next.addresses(context.group()).isEmpty()
        ? orderOwnerToStart(context, next, moving)
        : moveAddresses(context, next, moving);
  }

  /**
   * Returns the step that moves the addresses, or a step that waits until they may be moved. Cloud
   * calls carry no fencing token, so the first call waits while an earlier call for another node
   * may still take effect (internals/decisions, 0002). Repeating a call for the same node is
   * harmless.
   */
  static Step moveAddresses(HandoverContext context, Assignment assignment, Phase.Moving phase) {
    String to = assignment.withPhase(phase).destination();
    if (!context.livenessOf(to).canTakeGroups() || mayHaveStoppedWhileCutOff(context, to)) {
      return context.waitForNode(to, assignment.withPhase(phase));
    }
    Instant latestEffectAt = context.now().plus(context.lateBound());
    Instant nextCallAt = phase.retryAt() == null ? assignment.callsMayLandUntil() : phase.retryAt();
    if (nextCallAt == null || !context.now().isBefore(nextCallAt)) {
      if (AddressCheck.awaitsMoveConfirmation(context, assignment.withPhase(phase))) {
        return new Step.NoChange(assignment.withPhase(phase));
      }
      // Move no address until this evaluation has seen a new heartbeat. If all nodes are dead and
      // the controller's clock is behind, their last heartbeats would still look fresh.
      if (!context.hasNewBeat()) {
        return new Step.RequeueAfter(
            assignment.withPhase(phase), context.cluster().beat().interval());
      }
      // Set a retry time before making the calls. If this evaluation has stored no result by then,
      // another evaluation assumes that it has crashed and repeats the calls.
      Instant retryAt = context.now().plus(context.lateBound().dividedBy(2));
      // A switchover's deadline counts from its first call, so that the time spent stopping the
      // services or waiting for a heartbeat does not shorten the time for moving the addresses.
      Phase.Moving timed =
          phase.retryAt() == null ? phase.withDeadlineReset(context.moveDeadline()) : phase;
      return new Step.Move(
          assignment.withPhase(timed.withRetryAt(retryAt)).withCallsMayLandUntil(latestEffectAt),
          List.of());
    }
    // Cap the wait, because a controller with a wrong clock may have written a time far in the
    // future.
    Instant until = nextCallAt.isAfter(latestEffectAt) ? latestEffectAt : nextCallAt;
    Assignment waiting =
        phase.retryAt() == null
            ? assignment.withPhase(phase).withCallsMayLandUntil(until)
            : assignment.withPhase(until.equals(nextCallAt) ? phase : phase.withRetryAt(until));
    return new Step.RequeueAfter(waiting, Duration.between(context.now(), until));
  }

  /**
   * Returns whether a node is reachable only by its peers, and none of them reports it in failsafe
   * mode. For example, an owner that cannot reach the state store keeps its group because no other
   * node can take over. Its last heartbeat is outdated, and it may have stopped its services since.
   */
  private static boolean mayHaveStoppedWhileCutOff(HandoverContext context, @Nullable String node) {
    return context.livenessOf(node) instanceof LivenessVerdict.Alive owner
        && owner.failsafeWitness() != null
        && context.liveness().verdicts().stream()
            .flatMap(peer -> peer.heartbeatIfReachable().map(Beat::link).stream())
            .noneMatch(link -> link.state(owner.beat().node()) == LinkReport.State.FAILSAFE);
  }

  private static Step fenceNodeOrHoldGroup(
      HandoverContext context, Assignment assignment, String node, Handover handover) {
    // Do not fence a node that leaves a failed service running because of 'on-fail: block'. The
    // spec asks Handoff to leave that service as it is, until an operator clears the failure.
    if (context.cluster().fence() == Fencing.NONE || isBlockedByFailure(context, node)) {
      return context.putOnHold(assignment, new Hold.StopFailed(node));
    }
    boolean isRefusalReported =
        assignment.hold() instanceof Hold.FenceRefused held && held.node().equals(node);
    return switch (context.fenceResults().get(node)) {
      case null -> new Step.PowerOff(assignment, node);
      // If the cloud's refusal to power off the node has already been reported, change nothing.
      // Each retry can fail with a different message, such as a new request id, and recording that
      // message would send another alert.
      case Fenced.Refused _, Fenced.NotYet _ when isRefusalReported ->
          new Step.NoChange(assignment);
      // Put the group on hold and alert the operator if the power-off stays unconfirmed, for
      // example because the node's zone is down. Failing over would be unsafe, because the node may
      // still be running behind a broken network.
      case Fenced.NotYet _ when isFenceOverdue(context, assignment, node, handover) ->
          context.putOnHold(assignment, new Hold.FenceUnconfirmed(node));
      case Fenced.NotYet _, Fenced.Off _ -> new Step.RequeueAfter(assignment, FENCE_POLL_INTERVAL);
      case Fenced.Refused refused ->
          context.putOnHold(assignment, new Hold.FenceRefused(node, refused.detail()));
    };
  }

  /**
   * Returns whether a power-off has been unconfirmed for too long. For a reachable node, the time
   * is measured from its stop deadline, because the node is powered off earlier only if it reports
   * a failed stop.
   */
  private static boolean isFenceOverdue(
      HandoverContext context, Assignment assignment, String node, Handover handover) {
    Instant requestedAt =
        !context.livenessOf(node).isOffline()
                && assignment.phase() instanceof Phase.Releasing releasing
            ? releasing.deadline()
            : handover.begun();
    return !context.now().isBefore(requestedAt.plus(FENCE_TIMEOUT));
  }

  /**
   * Returns a step that waits until the other nodes' start orders are replaced in the state store.
   * Each round writes the backup orders again, and the next round checks whether they were stored.
   */
  private static Step awaitStartOrderRevocation(Assignment assignment) {
    return new Step.RequeueAfter(assignment, Duration.ofSeconds(1));
  }

  private static Step advanceWaitingPhase(
      HandoverContext context, Assignment assignment, Phase.Waiting phase) {
    return phase.first().equals(context.placement().awaits()) && assignment.otherHolders().isEmpty()
        ? new Step.WaitForNode(assignment)
        : Step.Advance.to(
            assignment.withPhase(
                HandoverStart.createReleasingPhase(context, assignment, phase.handover())));
  }

  private static Step advanceMovingPhase(
      HandoverContext context, Assignment assignment, Phase.Moving phase) {
    if (!phase.ordersStart()
        && !Holders.otherHoldersInState(context, assignment, StopStatus.UNCLEAN).isEmpty()) {
      // Return to the Releasing phase, because a node that was considered stopped may be running
      // the group again, and must stop before the owner starts.
      return Step.Advance.to(
          assignment.withPhase(
              HandoverStart.createReleasingPhase(context, assignment, phase.handover())));
    }
    return AddressCheck.findNextMoveStep(context, assignment, phase)
        .orElseGet(() ->
            orderOwnerToStart(
                context, AddressCheck.markMoveCallsFinished(context, assignment), phase));
  }

  /**
   * Returns the step that orders the owner to start the group, or a step that waits while another
   * node may still be running it.
   */
  private static Step orderOwnerToStart(
      HandoverContext context, Assignment assignment, Phase.Moving moving) {
    Instant moved = Objects.requireNonNullElse(moving.moved(), context.now());
    if (!moving.ordersStart() && !assignment.otherHolders().isEmpty()) {
      return awaitStartOrderRevocation(
          assignment.withPhase(
              new Phase.Moving(moving.handover(), null, false, moved, null, false)));
    }
    var phase = new Phase.Starting(moving.handover(), moved, context.startDeadline(assignment));
    return isOwnerServing(context, assignment)
        ? completeHandover(context, assignment, phase)
        : Step.Advance.to(assignment.withPhase(phase));
  }

  private static Step advanceStartingPhase(
      HandoverContext context, Assignment assignment, Phase.Starting phase) {
    String owner = Objects.requireNonNull(assignment.owner());
    Order order = context.orders().get(owner);
    boolean isOrderStored =
        order != null && order.role() == Role.ACTIVE && order.epoch() == assignment.epoch();
    boolean isOverdue = isOrderStored && !context.now().isBefore(phase.deadline());
    // Wait for optional services only if the handover is meant to start them again, and then only
    // until the deadline. They cannot make a start fail.
    boolean retriesOptional = phase.handover().cause() instanceof Cause.OptionalRetry;
    boolean waitsForOptional = retriesOptional && !isOverdue;
    boolean serving =
        isOwnerServing(context, assignment)
            || (!waitsForOptional && hasOwnerStartedRequiredServices(context, assignment));
    String failure = startFailureReason(context, assignment, isOverdue && !serving);
    if (failure != null) {
      var failed =
          new ClusterEvent.StartFailed(context.group().name(), owner, assignment.epoch(), failure);
      return new Step.GiveUp(assignment, owner, List.of(failed));
    }
    if (serving) {
      Duration took = Duration.between(phase.moved(), context.now());
      return completeHandover(
          context, retriesOptional ? assignment : assignment.withLastStartTook(took), phase);
    }
    // Keep extending the start deadline until the start order is stored, because the owner cannot
    // start before then.
    Instant deadline = isOrderStored ? phase.deadline() : context.startDeadline(assignment);
    Assignment next =
        assignment.withPhase(new Phase.Starting(phase.handover(), phase.moved(), deadline));
    return AddressCheck.findDriftRepairStep(context, assignment)
        .orElseGet(() -> new Step.WaitForNode(next));
  }

  /** Returns why the start failed, or null if it has not failed or is waiting for an operator. */
  private static @Nullable String startFailureReason(
      HandoverContext context, Assignment assignment, boolean overdue) {
    ReportedState report = context.reportOf(assignment.owner()).orElse(null);
    if (report != null && report.isBlocked(Map.of())) {
      return null;
    }
    if (report != null && report.epoch() == assignment.epoch()) {
      Stream<ResourceReport> services = report.reportsFor(context.group().services());
      if (report.progress() == Progress.FAILED) {
        return services
            .flatMap(s -> Stream.ofNullable(s.detail()))
            .findFirst()
            .orElse("the node gave no reason");
      }
      // A failed service is being retried if start failures are not fatal, or if it is starting
      // right now. The second case covers a start that timed out, and that continues after its
      // failure was cleared or has expired.
      Predicate<ResourceReport> isRetried =
          service ->
              service.failures() > 0
                  && (!context.cluster().startFailureIsFatal()
                      || service.state() == ResourceReport.State.STARTING);
      if (report.progress() == Progress.RETRYING
          || (report.progress() == Progress.STARTING && services.anyMatch(isRetried))) {
        // Ignore the start deadline while the node retries, because the fail-count decides when the
        // group moves.
        return null;
      }
    }
    return overdue ? "reported no start within " + context.group().describeStartTime() : null;
  }

  private static boolean isOwnerServing(HandoverContext context, Assignment assignment) {
    return context.group().exclusiveServices().isEmpty()
        || context
            .reportOf(assignment.owner())
            .filter(r -> r.epoch() == assignment.epoch() && r.progress() == Progress.ACTIVE)
            .isPresent();
  }

  private static boolean hasOwnerStartedRequiredServices(
      HandoverContext context, Assignment assignment) {
    return context
        .reportOf(assignment.owner())
        .filter(report -> report.epoch() == assignment.epoch())
        .filter(report -> RequiredResources.areReportedStarted(context.group(), report.beat()))
        .isPresent();
  }

  private static Step completeHandover(
      HandoverContext context, Assignment assignment, Phase.Starting phase) {
    if (!RequiredResources.servesWithout(context.group(), assignment.inactive())
        || (phase.handover().cause() instanceof Cause.OptionalRetry
            && !RequiredResources.areStoppedBySpec(context.group(), assignment.inactive()))) {
      // Omit the OwnerChanged event, because it would announce that the group serves although a
      // required resource is inactive, or that it has recovered although a service failed again.
      return markSettledOrPartiallyActive(context, assignment.withHold(null));
    }
    Handover handover = phase.handover();
    Instant downSince = findOutageStart(context, handover);
    Duration detect =
        downSince == null
            ? handover.detect()
            : Collections.max(
                List.of(Duration.ZERO, Duration.between(downSince, handover.begun())));
    ClusterEvent changed =
        new ClusterEvent.OwnerChanged(
            context.group().name(),
            handover.from(),
            Objects.requireNonNull(assignment.owner()),
            assignment.epoch(),
            handover.cause(),
            assignment.addresses(context.group()).stream()
                .map(context.record()::displayNameOf)
                .toList(),
            detect,
            Duration.between(handover.begun(), phase.moved()),
            Duration.between(handover.begun(), context.now()),
            downSince);
    return markSettledOrPartiallyActive(context, assignment.withHold(null))
        .withEarlierEvents(List.of(changed));
  }

  /**
   * Returns the start of the unplanned outage that a handover ends, or null if there is none. The
   * outage can be older than the handover's own cause, for example if no backup was up at first.
   *
   * <p>Also returns null if the fault began during the previous entry, such as maintenance or a
   * switchover that is now rolled back. The handover's own times then cover both entries.
   */
  private static @Nullable Instant findOutageStart(HandoverContext context, Handover handover) {
    return context
        .record()
        .availabilityOf(context.group().name())
        .filter(Availability::isInUnplannedOutage)
        .filter(it ->
            it.since().isAfter(it.lastEntryEnd()) || !handover.faultSince().isBefore(it.since()))
        .map(Availability::since)
        .orElse(null);
  }

  /** Marks the group as settled, or reports it as partially active if some resources do not run. */
  private static Step markSettledOrPartiallyActive(HandoverContext context, Assignment assignment) {
    List<String> inactive = assignment.inactive();
    if (inactive.isEmpty()) {
      return Step.Advance.to(assignment.withPhase(new Phase.Settled()));
    }
    GroupSpec group = context.group();
    boolean bySpec = RequiredResources.areStoppedBySpec(group, inactive);
    List<String> blocked = RequiredResources.leftRunning(group, inactive);
    return Step.Advance.to(
        assignment.withPhase(new Phase.PartiallyActive(context.placement().reasons())),
        new ClusterEvent.GroupPartiallyActive(
            group.name(),
            Objects.requireNonNull(assignment.owner()),
            assignment.epoch(),
            group.resources().stream()
                .map(Resource::name)
                .filter(r -> !inactive.contains(r))
                .toList(),
            inactive.stream().filter(name -> !blocked.contains(name)).toList(),
            blocked,
            bySpec ? new Cause.TargetRoleStopped() : new Cause.NoEligibleNode(),
            context.placement().reasons(),
            !bySpec && RequiredResources.areOptional(group, inactive)));
  }

  private static Step advanceRunningGroup(HandoverContext context, Assignment assignment) {
    if (assignment.hold() instanceof Hold.MoveLimitReached limit
        && !context.now().isBefore(limit.until())) {
      return Step.Advance.to(
          assignment.withHold(null), new ClusterEvent.HoldEnded(context.group().name(), limit));
    }
    Assignment next =
        assignment.inactive().isEmpty()
            ? assignment
            : assignment.withPhase(new Phase.PartiallyActive(context.placement().reasons()));
    return AddressCheck.findDriftRepairStep(context, assignment)
        .or(() -> fenceForNewService(context, next))
        .orElseGet(() -> new Step.NoChange(next));
  }

  /**
   * Returns the step that fences a lost node which may still run a service that was added to this
   * group, or empty if no fencing is needed. For example, a spec moves a service from a lost node
   * to a group that serves elsewhere. That group needs no handover, so nothing else would fence the
   * node.
   */
  private static Optional<Step> fenceForNewService(HandoverContext context, Assignment assignment) {
    if (assignment.awaitingInspection().isEmpty() || context.cluster().fence() == Fencing.NONE) {
      return Optional.empty();
    }
    // Stop polling for the power-off once an operator has been paged. From then on, it is enough
    // that each later evaluation repeats the request.
    boolean paged =
        ActiveWarning.findRaised(context.record(), WarningKind.GROUP_DOWN, context.group().name())
            .isPresent();
    return Holders.otherHoldersInState(context, assignment, StopStatus.UNCLEAN).stream()
        .filter(node -> context.livenessOf(node).isOffline())
        .findFirst()
        .map(node ->
            switch (context.fenceResults().get(node)) {
              case null -> new Step.PowerOff(assignment, node);
              case Fenced.NotYet _ when !paged ->
                  new Step.RequeueAfter(assignment, FENCE_POLL_INTERVAL);
              case Fenced.NotYet _, Fenced.Off _, Fenced.Refused _ -> new Step.NoChange(assignment);
            });
  }
}
