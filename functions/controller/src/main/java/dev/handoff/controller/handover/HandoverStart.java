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
  static Optional<Cause> cause(HandoverContext c, Assignment now) {
    String best = c.placement().node();
    Optional<Cause> placed = Optional.of(c.placement().cause());
    if (best == null) {
      if (mayServeUnheard(c, now)) {
        return Optional.empty();
      }
      // The nodes leave a new group as it is, so even "no owner" has to be decided.
      boolean runs = now.isNew() && !now.holders().isEmpty();
      return now.owner() != null || runs ? placed : Optional.empty();
    }
    if (now.isNew()) {
      return Optional.of(new Cause.FirstStart());
    }
    Optional<Cause> eligible = Optional.of(new Cause.NodeEligible(best));
    boolean partial = now.phase() instanceof Phase.PartiallyActive;
    if (now.owner() == null || (partial && c.placement().inactive().isEmpty())) {
      return eligible;
    }
    boolean rebooted =
        c.report(best).filter(r -> !r.beat().boot().equals(now.ownerBoot())).isPresent();
    if (!best.equals(now.owner()) || rebooted) {
      return placed;
    }
    String first = c.placement().follows();
    if (first != null && (now.phase().ordersStart() || now.phase() instanceof Phase.Moving)) {
      return Optional.of(new Cause.OrderedAfter(first));
    }
    // Only a report under a new epoch shows that the added resources have started.
    boolean grows = !c.placement().inactive().containsAll(now.inactive());
    return (partial && grows)
            || wouldStartBesideHolder(c, now, grows)
            || isBackFromSelfFencing(c, now)
        ? eligible
        : Optional.empty();
  }

  /**
   * Returns whether the owner is waiting for a new epoch after self-fencing. For example, the owner
   * loses its connection to the state store, stops the group, and reconnects before another node
   * takes over. The owner cannot tell whether a failover is under way, so it would wait a whole
   * {@code heartbeat.timeout}. A new epoch lets it start immediately.
   */
  private static boolean isBackFromSelfFencing(HandoverContext c, Assignment now) {
    return now.phase() instanceof Phase.Settled
        && !c.group().controlledServices().isEmpty()
        && c.verdict(now.owner())
            .heard()
            .filter(beat -> beat.beacon().selfFencing() == SelfFencingState.RECOVERING)
            .flatMap(beat -> beat.group(c.group().name()))
            .filter(group -> group.epoch() == now.epoch() && group.progress() == Progress.BACKUP)
            .isPresent();
  }

  /**
   * Returns whether an unreachable owner keeps its start order. For example, the owner has lost
   * only the store, and no other node can take over. If its order were revoked, it would stop as
   * soon as it is back, only to be started again.
   */
  private static boolean mayServeUnheard(HandoverContext c, Assignment now) {
    boolean isUnreachable =
        now.isNew()
            ? now.holders().keySet().stream()
                .anyMatch(n -> c.verdict(n) instanceof LivenessVerdict.Unreachable)
            : c.placement().cause() instanceof Cause.NodeUnreachable && now.phase().ordersStart();
    return isUnreachable
        && c.record().deletion() == null
        && c.cluster().selfFencing().action() == SelfFencing.Action.IGNORE
        && c.cluster().fence() == Fencing.NONE;
  }

  /**
   * Whether the owner's order has to be revoked because another holder has appeared. An owner that
   * serves is not stopped for that. A blocked node does nothing until a person acts.
   */
  private static boolean wouldStartBesideHolder(HandoverContext c, Assignment now, boolean grows) {
    Predicate<String> acts =
        node -> c.report(node).filter(r -> r.isBlocked(c.forgiven(node))).isEmpty();
    if (!now.phase().ordersStart() || now.otherHolders().stream().noneMatch(acts)) {
      return false;
    }
    return grows
        || c.report(now.owner()).stream()
            .filter(r -> r.progress() != Progress.ACTIVE && acts.test(r.beat().node()))
            .flatMap(report -> report.reports(c.group().controlledServices()))
            .filter(s -> !now.awaitingInspection().contains(s.resource()))
            .anyMatch(s -> s.state() != State.RUNNING && !now.inactive().contains(s.resource()));
  }

  /**
   * Begins the handover to the best node, once that node can take groups.
   *
   * @param ahead the move that has just brought the addresses there; null: they have yet to move
   */
  static Step begin(HandoverContext c, Assignment now, Cause reason, @Nullable Handover ahead) {
    String to = c.placement().node();
    if (to != null && !c.verdict(to).canTakeGroups()) {
      return c.waitFor(to, now);
    }
    boolean runsThere = to != null && isOnlyHolder(now, to) && runsAlready(c, to);
    String first = c.placement().awaits();
    // A chain of groups returns to the node that it was to leave. This one has to wait for the one
    // before it, so it stops after all. As a restart, it does so after the groups that need it.
    Cause cause =
        runsThere && first != null && !(reason instanceof Cause.OrderedAfter)
            ? new Cause.OrderedAfter(first)
            : reason;
    String former =
        switch (now.phase()) {
          case Phase.Releasing(Handover earlier, _)
              when !(earlier.cause() instanceof Cause.OrderedAfter) ->
              earlier.from();
          case Phase.Waiting(Handover earlier, _)
              when !(earlier.cause() instanceof Cause.OrderedAfter) ->
              earlier.from();
          default -> now.owner();
        };
    Limits limits = c.cluster().limits();
    List<Instant> moves = new ArrayList<>(now.moves());
    moves.removeIf(move -> !move.isAfter(c.now().minus(limits.window())));
    boolean manual =
        cause instanceof Cause.Operator
            || cause instanceof Cause.MoveFailed
            || cause instanceof Cause.TakeoverFailed
            || cause instanceof Cause.NodeStandby
            || cause instanceof Cause.NodeDraining;
    // The program that elects a primary decides how often that happens.
    if (!manual
        && c.cluster().followedBy(c.group().name()).isEmpty()
        && to != null
        && now.owner() != null
        && !to.equals(now.owner())
        && !to.equals(former)) {
      moves.add(c.now());
      moves = moves.subList(Math.max(0, moves.size() - limits.maxMoves()), moves.size());
    }
    Handover handover = handover(c, now, from(c, now, former), cause);
    boolean announced = ahead != null && ahead.cause().equals(cause);
    if (ahead != null) {
      handover = (announced ? ahead : handover).withArrival(c.now());
    }
    Assignment next =
        now.withNextEpoch(
                to, c.verdict(to).heard().map(Beat::boot).orElse(null), releasing(c, now, handover))
            .withMoves(moves)
            .withAwaitingInspection(awaitingInspection(c, now))
            .withInactive(to == null ? List.of() : c.placement().inactive());
    List<ClusterEvent> begun =
        announced && next.epoch() == now.epoch() + 1
            ? List.of()
            : List.of(
                new ClusterEvent.HandoverBegun(
                    c.group().name(), handover.from(), to, next.epoch(), cause));
    // More of a partially active group may run; or the owner was rebooted in maintenance, and its
    // services were started by hand; or the group returns to a node that has not begun to stop it.
    // A backup order would stop what runs, even before the groups that need it.
    boolean keepsOrder =
        to != null
            && isOnlyHolder(now, to)
            && now.ordersStart(to, Objects.requireNonNull(next.ownerBoot()));
    if ((runsThere || keepsOrder) && first == null && !(cause instanceof Cause.OrderedAfter)) {
      return new Step.Advance(
          next.withPhase(Phase.Moving.beforeFirstCall(handover, null, true)), begun);
    }
    if (Sequencing.concernsOthers(c.cluster(), c.group().name(), handover)) {
      return new Step.Advance(next, begun);
    }
    return Handovers.release(c, Holders.withoutClear(c, next), handover).after(begun);
  }

  /** Returns a handover that begins now. Only a switchover gives up if the cloud takes too long. */
  static Handover handover(HandoverContext c, Assignment now, @Nullable String from, Cause cause) {
    Duration detect = detectionTime(c, now).plus(timeToNotice(c, cause));
    Handover fresh = Handover.start(from, cause, c.now(), detect);
    return c.placement().switchover() ? fresh.withDeadline(c.moveDeadline(now)) : fresh;
  }

  private static boolean isOnlyHolder(Assignment now, String node) {
    return !now.isNew() && now.holders().keySet().equals(Set.of(node));
  }

  private static boolean runsAlready(HandoverContext c, String node) {
    return c.report(node)
        .filter(ReportedState::runsGroup)
        .filter(r -> r.progress() != Progress.STOPPING && r.progress() != Progress.STOP_FAILED)
        .isPresent();
  }

  /**
   * Returns the services that the next owner may not start yet. An owner's plan may still omit a
   * new service. A former owner must inspect it like any node.
   */
  private static List<String> awaitingInspection(HandoverContext c, Assignment now) {
    Optional<Beat> former =
        c.verdict(now.owner())
            .heard()
            .filter(beat -> !beat.node().equals(c.placement().node()))
            .filter(beat -> !beat.beacon().refusesPlan())
            .filter(beat -> beat.group(c.group().name()).isPresent());
    Predicate<String> unreported =
        name -> former.filter(b -> b.resource(name).isEmpty()).isPresent();
    return c.group().controlledServices().stream()
        .map(Service::name)
        .filter(unreported.or(now.awaitingInspection()::contains))
        .toList();
  }

  static Phase releasing(HandoverContext c, Assignment now, Handover handover) {
    return new Phase.Releasing(handover, c.stopDeadline(now));
  }

  /** Returns the node that the journal names: the former owner, or else one that runs the group. */
  private static @Nullable String from(HandoverContext c, Assignment now, @Nullable String former) {
    Stream<String> running =
        now.otherHolders().stream()
            .filter(node -> c.report(node).filter(ReportedState::runsGroup).isPresent());
    return Stream.concat(Stream.ofNullable(former), running)
        .filter(node -> !node.equals(c.placement().node()))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the time between the start of a fault and the heartbeat that reported it. For example,
   * when a proxy hangs, the downtime begins with the first failed health check, not the last. A
   * slow shutdown, a failing outside check and a database election cause similar delays.
   */
  private static Duration timeToNotice(HandoverContext c, Cause cause) {
    Optional<Duration> time =
        switch (cause) {
          case Cause.ServiceFailed failed ->
              Stream.of(
                      c.verdict(failed.node())
                          .lastBeat()
                          .flatMap(beat -> beat.resource(failed.resource()))
                          .map(ResourceReport::failingFor),
                      timeInRestarts(c, failed))
                  .flatMap(Optional::stream)
                  .max(Duration::compareTo);
          case Cause.NodeShutDown shutDown ->
              c.verdict(shutDown.node()).lastBeat().map(beat -> beat.beacon().shutdownTook());
          case Cause.OutsideCheckFailed(String node) ->
              c.record()
                  .node(node)
                  .readiness(c.group().name())
                  .failingSince()
                  .filter(c.now()::isAfter)
                  .map(since -> Duration.between(since, c.now()));
          // The new owner has reported that it runs, but clients have had no answer since the
          // switchover.
          case Cause.TakeoverFailed(String node, _, _) ->
              c.record()
                  .node(node)
                  .readiness(c.group().name())
                  .finding()
                  .flatMap(_ -> c.record().failedProbation(c.group().name(), node))
                  .map(probation -> Duration.between(probation.since(), c.now()))
                  .filter(Duration::isPositive);
          case Cause.NewPrimary _ ->
              c.record().warnings().stream()
                  .filter(active -> active.warning().kind() == WarningKind.GROUP_DOWN)
                  .filter(active -> c.group().name().equals(active.warning().group()))
                  .map(active -> Duration.between(active.since(), c.now()))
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
  private static Optional<Duration> timeInRestarts(HandoverContext c, Cause.ServiceFailed failed) {
    return c.record()
        .incident(new IncidentSubject.Resource(failed.resource(), failed.node()))
        .filter(_ -> c.record().group(c.group().name()).phase() instanceof Phase.Settled)
        .map(restart -> Duration.between(restart.since(), c.now()))
        .filter(Duration::isPositive);
  }

  /** Returns the age of the owner's last beat; zero if the owner's clock cannot be right. */
  private static Duration detectionTime(HandoverContext c, Assignment now) {
    return switch (c.verdict(now.owner())) {
      case LivenessVerdict.Unreachable unreachable -> unreachable.unreachableFor();
      case LivenessVerdict.Suspect _ -> Duration.ZERO;
      case LivenessVerdict other ->
          other
              .lastBeat()
              .map(beat -> Duration.between(beat.sent(), c.now()))
              .filter(age -> age.isPositive() && age.compareTo(MissedBeat.MAX_SILENCE) <= 0)
              .orElse(Duration.ZERO);
    };
  }
}
