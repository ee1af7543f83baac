package dev.handoff.controller.handover;

import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.SelfFencingState;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a group needs a new handover, and begins it under a new epoch (the group's
 * generation number). {@link Handovers} calls this class before it continues the current phase.
 */
final class HandoverStart {

  private HandoverStart() {}

  /** Returns why a handover to the best node has to begin; empty: the present epoch continues. */
  static Optional<Cause> findHandoverCause(HandoverContext context, Assignment assignment) {
    String chosenNode = context.placement().node();
    Optional<Cause> placementCause = Optional.of(context.placement().cause());
    if (chosenNode == null) {
      if (keepsUnreachableOwner(context, assignment)) {
        return Optional.empty();
      }
      // The nodes leave a new group as it is, so even "no owner" has to be decided.
      boolean isNewAndRunning = assignment.isNew() && !assignment.holders().isEmpty();
      return assignment.owner() != null || isNewAndRunning ? placementCause : Optional.empty();
    }
    if (assignment.isNew()) {
      return Optional.of(new Cause.FirstStart());
    }
    Optional<Cause> eligible = Optional.of(new Cause.NodeEligible(chosenNode));
    boolean partial = assignment.phase() instanceof Phase.PartiallyActive;
    if (assignment.owner() == null || (partial && context.placement().inactive().isEmpty())) {
      return eligible;
    }
    boolean rebooted =
        context
            .reportOf(chosenNode)
            .filter(r -> !r.beat().boot().equals(assignment.ownerBoot()))
            .isPresent();
    if (!chosenNode.equals(assignment.owner()) || rebooted) {
      return placementCause;
    }
    String restartingGroup = context.placement().follows();
    if (restartingGroup != null
        && (assignment.phase().ordersStart() || assignment.phase() instanceof Phase.Moving)) {
      return Optional.of(new Cause.OrderedAfter(restartingGroup));
    }
    // Only a report under a new epoch shows that the added resources have started.
    boolean gainsResources = !context.placement().inactive().containsAll(assignment.inactive());
    return (partial && gainsResources)
            || wouldStartWhileHeldElsewhere(context, assignment, gainsResources)
            || isBackFromSelfFencing(context, assignment)
        ? eligible
        : Optional.empty();
  }

  /**
   * Returns whether the owner is waiting for a new epoch after self-fencing. For example, the owner
   * loses its connection to the state store, stops the group, and reconnects before another node
   * takes over. The owner cannot tell whether a failover is under way, so it would wait a whole
   * {@code heartbeat.timeout}. A new epoch lets it start immediately.
   */
  private static boolean isBackFromSelfFencing(HandoverContext context, Assignment assignment) {
    return assignment.phase() instanceof Phase.Settled
        && !context.group().controlledServices().isEmpty()
        && context
            .livenessOf(assignment.owner())
            .heartbeatIfReachable()
            .filter(beat -> beat.beacon().selfFencing() == SelfFencingState.RECOVERING)
            .flatMap(beat -> beat.group(context.group().name()))
            .filter(
                group -> group.epoch() == assignment.epoch() && group.progress() == Progress.BACKUP)
            .isPresent();
  }

  /**
   * Returns whether an unreachable owner keeps its start order. For example, the owner has lost
   * only the store, and no other node can take over. If its order were revoked, it would stop as
   * soon as it is back, only to be started again.
   */
  private static boolean keepsUnreachableOwner(HandoverContext context, Assignment assignment) {
    boolean isUnreachable =
        assignment.isNew()
            ? assignment.holders().keySet().stream()
                .anyMatch(n -> context.livenessOf(n) instanceof LivenessVerdict.Unreachable)
            : context.placement().cause() instanceof Cause.NodeUnreachable
                && assignment.phase().ordersStart();
    return isUnreachable
        && context.record().deletion() == null
        && context.cluster().selfFencing().action() == SelfFencing.Action.IGNORE
        && context.cluster().fence() == Fencing.NONE;
  }

  /**
   * Whether the owner's order has to be revoked because another holder has appeared. An owner that
   * serves is not stopped for that. A blocked node does nothing until a person acts.
   */
  private static boolean wouldStartWhileHeldElsewhere(
      HandoverContext context, Assignment assignment, boolean gainsResources) {
    Predicate<String> isNotBlocked =
        node ->
            context
                .reportOf(node)
                .filter(r -> r.isBlocked(context.forgivenFailures(node)))
                .isEmpty();
    if (!assignment.phase().ordersStart()
        || assignment.otherHolders().stream().noneMatch(isNotBlocked)) {
      return false;
    }
    return gainsResources
        || context.reportOf(assignment.owner()).stream()
            .filter(r -> r.progress() != Progress.ACTIVE && isNotBlocked.test(r.beat().node()))
            .flatMap(report -> report.reportsFor(context.group().controlledServices()))
            .filter(s -> !assignment.awaitingInspection().contains(s.resource()))
            .anyMatch(
                s -> s.state() != State.RUNNING && !assignment.inactive().contains(s.resource()));
  }

  /**
   * Begins the handover to the best node, once that node can take groups.
   *
   * @param completedMove the move that has just brought the addresses there; null: they have yet to
   *     move
   */
  static Step startHandover(
      HandoverContext context,
      Assignment assignment,
      Cause reason,
      @Nullable Handover completedMove) {
    String to = context.placement().node();
    if (to != null && !context.livenessOf(to).canTakeGroups()) {
      return context.waitForNode(to, assignment);
    }
    boolean runsOnTarget =
        to != null && isOnlyHolder(assignment, to) && isGroupRunningOn(context, to);
    String awaitedGroup = context.placement().awaits();
    // A chain of groups returns to the node that it was to leave. This one has to wait for the one
    // before it, so it stops after all. As a restart, it does so after the groups that need it.
    Cause cause =
        runsOnTarget && awaitedGroup != null && !(reason instanceof Cause.OrderedAfter)
            ? new Cause.OrderedAfter(awaitedGroup)
            : reason;
    String previousOwner =
        switch (assignment.phase()) {
          case Phase.Releasing(Handover earlier, _)
              when !(earlier.cause() instanceof Cause.OrderedAfter) ->
              earlier.from();
          case Phase.Waiting(Handover earlier, _)
              when !(earlier.cause() instanceof Cause.OrderedAfter) ->
              earlier.from();
          default -> assignment.owner();
        };
    Limits limits = context.cluster().limits();
    List<Instant> moves = new ArrayList<>(assignment.moves());
    moves.removeIf(move -> !move.isAfter(context.now().minus(limits.window())));
    boolean manual =
        cause instanceof Cause.Operator
            || cause instanceof Cause.MoveFailed
            || cause instanceof Cause.TakeoverFailed
            || cause instanceof Cause.NodeStandby
            || cause instanceof Cause.NodeDraining;
    // The program that elects a primary decides how often that happens.
    if (!manual
        && context.cluster().followedBy(context.group().name()).isEmpty()
        && to != null
        && assignment.owner() != null
        && !to.equals(assignment.owner())
        && !to.equals(previousOwner)) {
      moves.add(context.now());
      moves = moves.subList(Math.max(0, moves.size() - limits.maxMoves()), moves.size());
    }
    Handover handover =
        createHandover(
            context, assignment, findSourceNode(context, assignment, previousOwner), cause);
    boolean isAlreadyJournaled = completedMove != null && completedMove.cause().equals(cause);
    if (completedMove != null) {
      handover = (isAlreadyJournaled ? completedMove : handover).withArrival(context.now());
    }
    Assignment next =
        assignment
            .withNextEpoch(
                to,
                context.livenessOf(to).heartbeatIfReachable().map(Beat::boot).orElse(null),
                createReleasingPhase(context, assignment, handover))
            .withMoves(moves)
            .withAwaitingInspection(servicesAwaitingInspection(context, assignment))
            .withInactive(to == null ? List.of() : context.placement().inactive());
    List<ClusterEvent> events =
        isAlreadyJournaled && next.epoch() == assignment.epoch() + 1
            ? List.of()
            : List.of(
                new ClusterEvent.HandoverBegun(
                    context.group().name(), handover.from(), to, next.epoch(), cause));
    // More of a partially active group may run; or the owner was rebooted in maintenance, and its
    // services were started by hand; or the group returns to a node that has not begun to stop it.
    // A backup order would stop what runs, even before the groups that need it.
    boolean keepsOrder =
        to != null
            && isOnlyHolder(assignment, to)
            && assignment.ordersStart(to, Objects.requireNonNull(next.ownerBoot()));
    if ((runsOnTarget || keepsOrder)
        && awaitedGroup == null
        && !(cause instanceof Cause.OrderedAfter)) {
      return new Step.Advance(
          next.withPhase(Phase.Moving.beforeFirstCall(handover, null, true)), events);
    }
    if (Sequencing.affectsDependentGroups(context.cluster(), context.group().name(), handover)) {
      return new Step.Advance(next, events);
    }
    return Handovers.advanceReleasingPhase(
            context, Holders.withoutClearedHolders(context, next), handover)
        .withEarlierEvents(events);
  }

  /** Returns a handover that begins now. Only a switchover gives up if the cloud takes too long. */
  static Handover createHandover(
      HandoverContext context, Assignment assignment, @Nullable String from, Cause cause) {
    Duration detect =
        ownerHeartbeatAge(context, assignment).plus(timeFromFaultToReport(context, cause));
    Handover fresh = Handover.start(from, cause, context.now(), detect);
    return context.placement().switchover()
        ? fresh.withDeadline(context.moveDeadline(assignment))
        : fresh;
  }

  private static boolean isOnlyHolder(Assignment assignment, String node) {
    return !assignment.isNew() && assignment.holders().keySet().equals(Set.of(node));
  }

  private static boolean isGroupRunningOn(HandoverContext context, String node) {
    return context
        .reportOf(node)
        .filter(ReportedState::runsGroup)
        .filter(r -> r.progress() != Progress.STOPPING && r.progress() != Progress.STOP_FAILED)
        .isPresent();
  }

  /**
   * Returns the services that the next owner may not start yet. An owner's plan may still omit a
   * new service. A former owner must inspect it like any node.
   */
  private static List<String> servicesAwaitingInspection(
      HandoverContext context, Assignment assignment) {
    Optional<Beat> previousOwnerBeat =
        context
            .livenessOf(assignment.owner())
            .heartbeatIfReachable()
            .filter(beat -> !beat.node().equals(context.placement().node()))
            .filter(beat -> !beat.beacon().refusesPlan())
            .filter(beat -> beat.group(context.group().name()).isPresent());
    Predicate<String> unreported =
        name -> previousOwnerBeat.filter(b -> b.resource(name).isEmpty()).isPresent();
    return context.group().controlledServices().stream()
        .map(Service::name)
        .filter(unreported.or(assignment.awaitingInspection()::contains))
        .toList();
  }

  static Phase createReleasingPhase(
      HandoverContext context, Assignment assignment, Handover handover) {
    return new Phase.Releasing(handover, context.stopDeadline(assignment));
  }

  /** Returns the node that the journal names: the former owner, or else one that runs the group. */
  private static @Nullable String findSourceNode(
      HandoverContext context, Assignment assignment, @Nullable String previousOwner) {
    Stream<String> running =
        assignment.otherHolders().stream()
            .filter(node -> context.reportOf(node).filter(ReportedState::runsGroup).isPresent());
    return Stream.concat(Stream.ofNullable(previousOwner), running)
        .filter(node -> !node.equals(context.placement().node()))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the time between the start of a fault and the heartbeat that reported it. For example,
   * when a proxy hangs, the downtime begins with the first failed health check, not the last. A
   * slow shutdown, a failing outside check and a database election cause similar delays.
   */
  private static Duration timeFromFaultToReport(HandoverContext context, Cause cause) {
    Optional<Duration> time =
        switch (cause) {
          case Cause.ServiceFailed failed ->
              Stream.of(
                      context
                          .livenessOf(failed.node())
                          .lastBeat()
                          .flatMap(beat -> beat.resource(failed.resource()))
                          .map(ResourceReport::failingFor),
                      timeSpentRestarting(context, failed))
                  .flatMap(Optional::stream)
                  .max(Duration::compareTo);
          case Cause.NodeShutDown shutDown ->
              context
                  .livenessOf(shutDown.node())
                  .lastBeat()
                  .map(beat -> beat.beacon().shutdownTook());
          case Cause.OutsideCheckFailed(String node) ->
              context
                  .record()
                  .node(node)
                  .readiness(context.group().name())
                  .failingSince()
                  .filter(context.now()::isAfter)
                  .map(since -> Duration.between(since, context.now()));
          // The new owner has reported that it runs, but clients have had no answer since the
          // switchover.
          case Cause.TakeoverFailed(String node, _, _) ->
              context
                  .record()
                  .node(node)
                  .readiness(context.group().name())
                  .outsideCheckFinding()
                  .flatMap(_ -> context.record().findFailedProbation(context.group().name(), node))
                  .map(probation -> Duration.between(probation.since(), context.now()))
                  .filter(Duration::isPositive);
          case Cause.NewPrimary _ ->
              context.record().warnings().stream()
                  .filter(active -> active.warning().kind() == WarningKind.GROUP_DOWN)
                  .filter(active -> context.group().name().equals(active.warning().group()))
                  .map(active -> Duration.between(active.since(), context.now()))
                  .filter(Duration::isPositive)
                  .findFirst();
          default -> Optional.empty();
        };
    return time.orElse(Duration.ZERO);
  }

  /**
   * Returns how long the owner has tried in vain to restart a service. It is empty if the service
   * has run since, or if the group has not been served on this node.
   */
  private static Optional<Duration> timeSpentRestarting(
      HandoverContext context, Cause.ServiceFailed failed) {
    return context
        .record()
        .findOpenIncident(new IncidentSubject.Resource(failed.resource(), failed.node()))
        .filter(
            _ -> context.record().group(context.group().name()).phase() instanceof Phase.Settled)
        .map(restart -> Duration.between(restart.since(), context.now()))
        .filter(Duration::isPositive);
  }

  /** Returns the age of the owner's last beat; zero if the owner's clock cannot be right. */
  private static Duration ownerHeartbeatAge(HandoverContext context, Assignment assignment) {
    return switch (context.livenessOf(assignment.owner())) {
      case LivenessVerdict.Unreachable unreachable -> unreachable.unreachableFor();
      case LivenessVerdict.Suspect _ -> Duration.ZERO;
      case LivenessVerdict other ->
          other
              .lastBeat()
              .map(beat -> Duration.between(beat.sent(), context.now()))
              .filter(age -> age.isPositive() && age.compareTo(MissedBeat.MAX_SILENCE) <= 0)
              .orElse(Duration.ZERO);
    };
  }
}
