package dev.handoff.controller.handover;

import dev.handoff.controller.handover.Holders.Clearance;
import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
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

  /** How soon the cloud is asked again whether a call has taken effect. */
  public static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  /** A machine takes many seconds to go off, and each poll counts against the request limit. */
  static final Duration FENCE_POLL_INTERVAL = Duration.ofSeconds(1);

  /** How long a power-off may stay unconfirmed without an alert. */
  private static final Duration FENCE_TIMEOUT = Duration.ofMinutes(1);

  private Handovers() {}

  /** Returns the next step of a group. */
  public static Step advance(HandoverContext c, Assignment stored) {
    if (!c.group().isManaged()) {
      return new Step.NoChange(stored);
    }
    // During a move, the mark stays until the addresses have arrived.
    Assignment now =
        c.ownMove() && !(stored.phase() instanceof Phase.Moving)
            ? AddressCheck.answered(c, stored)
            : stored;
    if (!now.otherHolders().isEmpty()) {
      now = Holders.withoutClear(c, withTimeToStop(c, now));
    }
    Optional<Step> ahead = AddressesFirst.step(c, now);
    if (ahead.isPresent()) {
      return ahead.get();
    }
    Optional<Cause> cause = HandoverStart.cause(c, now);
    if (cause.isPresent()) {
      return HandoverStart.begin(c, now, cause.get(), null);
    }
    if (now.owner() != null && c.placement().node() == null) {
      return new Step.WaitForNode(now); // The unreachable owner keeps the group.
    }
    Assignment placed = now.owner() == null ? now : now.withInactive(c.placement().inactive());
    return switch (now.phase()) {
      case Phase.Stopped _ -> new Step.NoChange(now);
      case Phase.Releasing releasing -> release(c, placed, releasing.handover());
      case Phase.Waiting waiting -> waiting(c, placed, waiting);
      case Phase.Moving moving -> moving(c, placed, moving);
      case Phase.Starting starting -> starting(c, placed, starting);
      case Phase.Settled _, Phase.PartiallyActive _ ->
          now.inactive().containsAll(placed.inactive()) ? active(c, now) : settle(c, placed);
    };
  }

  /** Restarts the stop deadline while a reachable holder's backup order is not yet stored. */
  private static Assignment withTimeToStop(HandoverContext c, Assignment now) {
    if (now.phase() instanceof Phase.Releasing(Handover handover, _)) {
      for (String node : now.otherHolders()) {
        Order order = c.orders().get(node);
        if (c.report(node).isPresent() && (order == null || order.epoch() < now.epoch())) {
          return now.withPhase(HandoverStart.releasing(c, now, handover));
        }
      }
    }
    return now;
  }

  /** Waits for the other holders or fences them, and then moves the addresses. */
  static Step release(HandoverContext c, Assignment now, Handover handover) {
    if (Sequencing.stopsFirst(c.record(), c.group().name()).isPresent()) {
      return new Step.WaitForNode(now); // Its holders keep their start orders meanwhile.
    }
    List<String> unclean = Holders.inState(c, now, Clearance.UNCLEAN);
    if (!unclean.isEmpty()) {
      return fence(c, now, unclean.getFirst(), handover);
    }
    if (!Holders.inState(c, now, Clearance.STOPPING).isEmpty()) {
      return new Step.WaitForNode(now);
    }
    Assignment next = now.withHold(null);
    if (next.owner() == null) {
      List<String> reasons = c.placement().reasons();
      return Step.Advance.to(
          next.withPhase(new Phase.Stopped(reasons)),
          new ClusterEvent.GroupStopped(c.group().name(), now.epoch(), handover.cause(), reasons));
    }
    String first = c.placement().awaits();
    boolean restarts = handover.cause() instanceof Cause.OrderedAfter;
    // The cloud went down just after its dry run, and the addresses have never left. If the group
    // waited for the cloud to confirm that, it would be down for as long as the cloud is.
    boolean overlap = c.group().overlap() || handover.cause() instanceof Cause.MoveFailed;
    if ((overlap || restarts || first != null) && !next.otherHolders().isEmpty()) {
      return awaitRevocation(next);
    }
    if (first != null) {
      return Step.Advance.to(next.withPhase(new Phase.Waiting(handover, first)));
    }
    // The cloud's time begins now, however long the stop has taken.
    Handover timed = handover.due() == null ? handover : handover.withDeadline(c.moveDeadline(now));
    Phase.Moving moving = new Phase.Moving(timed, null, overlap, handover.arrived(), null, false);
    next = next.withPhase(moving);
    return handover.arrived() != null || next.addresses(c.group()).isEmpty()
        ? start(c, next, moving)
        : move(c, next, moving);
  }

  /**
   * Moves the addresses. The cloud's calls carry no fencing token, so the first call waits while
   * one for another node may still take effect (internals/decisions, 0002). Repeating a call is
   * harmless.
   */
  static Step move(HandoverContext c, Assignment now, Phase.Moving phase) {
    String to = now.withPhase(phase).destination();
    if (!c.verdict(to).canTakeGroups() || mayHaveStoppedUnheard(c, to)) {
      return c.waitFor(to, now.withPhase(phase));
    }
    Instant bound = c.now().plus(c.lateBound());
    Instant due = phase.retryAt() == null ? now.callsMayLandUntil() : phase.retryAt();
    if (due == null || !c.now().isBefore(due)) {
      if (AddressCheck.awaitsRead(c, now.withPhase(phase))) {
        return new Step.NoChange(now.withPhase(phase));
      }
      // No node sends beats, and this function's clock is behind, so their last ones look fresh.
      if (!c.hasNewBeat()) {
        return new Step.RequeueAfter(now.withPhase(phase), c.cluster().beat().interval());
      }
      // If this evaluation has stored no result by then, another one takes it for dead.
      Instant abandoned = c.now().plus(c.lateBound().dividedBy(2));
      return new Step.Move(
          now.withPhase(phase.withRetryAt(abandoned)).withCallsMayLandUntil(bound), List.of());
    }
    Instant until = due.isAfter(bound) ? bound : due; // A wrong clock may have written the time.
    Assignment waiting =
        phase.retryAt() == null
            ? now.withPhase(phase).withCallsMayLandUntil(until)
            : now.withPhase(until.equals(due) ? phase : phase.withRetryAt(until));
    return new Step.RequeueAfter(waiting, Duration.between(c.now(), until));
  }

  /**
   * Returns whether a node is reachable only by its peers, and none of them reports it in failsafe
   * mode. For example, an owner that cannot reach the state store keeps its group because no other
   * node can take over. Its last beat is outdated, and it may have stopped its services since.
   */
  private static boolean mayHaveStoppedUnheard(HandoverContext c, @Nullable String node) {
    return c.verdict(node) instanceof LivenessVerdict.Alive owner
        && owner.heardBy() != null
        && c.liveness().verdicts().stream()
            .flatMap(peer -> peer.heard().map(Beat::link).stream())
            .noneMatch(link -> link.state(owner.beat().node()) == LinkReport.State.FAILSAFE);
  }

  private static Step fence(HandoverContext c, Assignment now, String node, Handover handover) {
    if (c.cluster().fence() == Fencing.NONE) {
      return c.hold(now, new Hold.StopFailed(node));
    }
    boolean reported = now.hold() instanceof Hold.FenceRefused held && held.node().equals(node);
    return switch (c.fences().get(node)) {
      case null -> new Step.PowerOff(now, node);
      // Each retry fails in other words, for example with another request id. One alert is enough.
      case Fenced.Refused _, Fenced.NotYet _ when reported -> new Step.NoChange(now);
      // The node's zone is down, so the cloud can neither stop it nor see it. It may be running
      // behind a broken network, so the group keeps waiting, and an operator has to know.
      case Fenced.NotYet _ when isFenceOverdue(c, now, node, handover) ->
          c.hold(now, new Hold.FenceUnconfirmed(node));
      case Fenced.NotYet _, Fenced.Off _ -> new Step.RequeueAfter(now, FENCE_POLL_INTERVAL);
      case Fenced.Refused refused -> c.hold(now, new Hold.FenceRefused(node, refused.detail()));
    };
  }

  /**
   * Returns whether a power-off has been unconfirmed for too long. A reachable node is powered off
   * only when its time to stop is over.
   */
  private static boolean isFenceOverdue(
      HandoverContext c, Assignment now, String node, Handover handover) {
    Instant asked =
        !c.verdict(node).isOffline() && now.phase() instanceof Phase.Releasing releasing
            ? releasing.deadline()
            : handover.begun();
    return !c.now().isBefore(asked.plus(FENCE_TIMEOUT));
  }

  /** Each round sends the backup orders again, and the next round reads whether they arrived. */
  private static Step awaitRevocation(Assignment now) {
    return new Step.RequeueAfter(now, Duration.ofSeconds(1));
  }

  private static Step waiting(HandoverContext c, Assignment now, Phase.Waiting phase) {
    return phase.first().equals(c.placement().awaits()) && now.otherHolders().isEmpty()
        ? new Step.WaitForNode(now)
        : Step.Advance.to(now.withPhase(HandoverStart.releasing(c, now, phase.handover())));
  }

  private static Step moving(HandoverContext c, Assignment now, Phase.Moving phase) {
    if (!phase.ordersStart() && !Holders.inState(c, now, Clearance.UNCLEAN).isEmpty()) {
      // A holder that counted as stopped is back.
      return Step.Advance.to(now.withPhase(HandoverStart.releasing(c, now, phase.handover())));
    }
    return AddressCheck.pending(c, now, phase)
        .orElseGet(() -> start(c, AddressCheck.answered(c, now), phase));
  }

  /** Orders the owner to start, once no other node holds the group. */
  private static Step start(HandoverContext c, Assignment now, Phase.Moving moving) {
    Instant moved = Objects.requireNonNullElse(moving.moved(), c.now());
    if (!moving.ordersStart() && !now.otherHolders().isEmpty()) {
      return awaitRevocation(
          now.withPhase(new Phase.Moving(moving.handover(), null, false, moved, null, false)));
    }
    var phase = new Phase.Starting(moving.handover(), moved, c.startDeadline(now));
    return isServing(c, now) ? started(c, now, phase) : Step.Advance.to(now.withPhase(phase));
  }

  private static Step starting(HandoverContext c, Assignment now, Phase.Starting phase) {
    String owner = Objects.requireNonNull(now.owner());
    Order order = c.orders().get(owner);
    boolean sent = order != null && order.role() == Role.ACTIVE && order.epoch() == now.epoch();
    boolean serving = isServing(c, now);
    String failure = startFailure(c, now, sent && !serving && !c.now().isBefore(phase.deadline()));
    if (failure != null) {
      var failed = new ClusterEvent.StartFailed(c.group().name(), owner, now.epoch(), failure);
      return new Step.GiveUp(now, owner, List.of(failed));
    }
    if (serving) {
      return started(c, now, phase);
    }
    // The owner's time runs only once its order is stored.
    Instant deadline = sent ? phase.deadline() : c.startDeadline(now);
    Assignment next = now.withPhase(new Phase.Starting(phase.handover(), phase.moved(), deadline));
    return AddressCheck.ofDrift(c, now).orElseGet(() -> new Step.WaitForNode(next));
  }

  /** Returns why the start failed, or null if it has not failed or is waiting for an operator. */
  private static @Nullable String startFailure(HandoverContext c, Assignment now, boolean overdue) {
    ReportedState report = c.report(now.owner()).orElse(null);
    if (report != null && report.isBlocked(Map.of())) {
      return null;
    }
    if (report != null && report.epoch() == now.epoch()) {
      Stream<ResourceReport> services = report.reports(c.group().services());
      if (report.progress() == Progress.FAILED) {
        return services
            .flatMap(s -> Stream.ofNullable(s.detail()))
            .findFirst()
            .orElse("the node gave no reason");
      }
      // A start that has timed out may go on after its failure was cleared or has expired.
      Predicate<ResourceReport> isRetried =
          service ->
              service.failures() > 0
                  && (!c.cluster().startFailureIsFatal()
                      || service.state() == ResourceReport.State.STARTING);
      if (report.progress() == Progress.RETRYING
          || (report.progress() == Progress.STARTING && services.anyMatch(isRetried))) {
        return null; // The fail-count decides.
      }
    }
    return overdue ? "reported no start within " + c.group().describeStartTime() : null;
  }

  private static boolean isServing(HandoverContext c, Assignment now) {
    return c.group().exclusiveServices().isEmpty()
        || c.report(now.owner())
            .filter(r -> r.epoch() == now.epoch() && r.progress() == Progress.ACTIVE)
            .isPresent();
  }

  private static Step started(HandoverContext c, Assignment now, Phase.Starting phase) {
    if (!RequiredResources.servesWithout(c.group(), now.inactive())) {
      return settle(c, now.withHold(null)); // OwnerChanged would say that the group is served.
    }
    Handover handover = phase.handover();
    ClusterEvent changed =
        new ClusterEvent.OwnerChanged(
            c.group().name(),
            handover.from(),
            Objects.requireNonNull(now.owner()),
            now.epoch(),
            handover.cause(),
            now.addresses(c.group()).stream().map(c.record()::nameOf).toList(),
            handover.detect(),
            Duration.between(handover.begun(), phase.moved()),
            Duration.between(handover.begun(), c.now()));
    return settle(c, now.withHold(null)).after(List.of(changed));
  }

  /** Marks the group as settled, or reports it as partially active if some resources do not run. */
  private static Step settle(HandoverContext c, Assignment now) {
    List<String> off = now.inactive();
    if (off.isEmpty()) {
      return Step.Advance.to(now.withPhase(new Phase.Settled()));
    }
    GroupSpec group = c.group();
    boolean bySpec = RequiredResources.areStoppedBySpec(group, off);
    List<String> blocked = RequiredResources.leftRunning(group, off);
    return Step.Advance.to(
        now.withPhase(new Phase.PartiallyActive(c.placement().reasons())),
        new ClusterEvent.GroupPartiallyActive(
            group.name(),
            Objects.requireNonNull(now.owner()),
            now.epoch(),
            group.resources().stream().map(Resource::name).filter(r -> !off.contains(r)).toList(),
            off.stream().filter(name -> !blocked.contains(name)).toList(),
            blocked,
            bySpec ? new Cause.TargetRoleStopped() : new Cause.NoEligibleNode(),
            c.placement().reasons()));
  }

  private static Step active(HandoverContext c, Assignment now) {
    if (now.hold() instanceof Hold.MoveLimitReached limit && !c.now().isBefore(limit.until())) {
      return Step.Advance.to(
          now.withHold(null), new ClusterEvent.HoldEnded(c.group().name(), limit));
    }
    Assignment next =
        now.inactive().isEmpty()
            ? now
            : now.withPhase(new Phase.PartiallyActive(c.placement().reasons()));
    return AddressCheck.ofDrift(c, now)
        .or(() -> fenceForNewService(c, next))
        .orElseGet(() -> new Step.NoChange(next));
  }

  /**
   * Returns the step that fences a lost holder for which a new service waits; empty: none is due.
   * For example, a spec moves a service from a lost node to a group that serves elsewhere. That
   * group needs no handover, so nothing else would ask for the fence.
   */
  private static Optional<Step> fenceForNewService(HandoverContext c, Assignment now) {
    if (now.awaitingInspection().isEmpty() || c.cluster().fence() == Fencing.NONE) {
      return Optional.empty();
    }
    // Once a person has been paged, it is enough that each later evaluation asks again.
    boolean paged =
        ActiveWarning.raised(c.record(), WarningKind.GROUP_DOWN, c.group().name()).isPresent();
    return Holders.inState(c, now, Clearance.UNCLEAN).stream()
        .filter(node -> c.verdict(node).isOffline())
        .findFirst()
        .map(node ->
            switch (c.fences().get(node)) {
              case null -> new Step.PowerOff(now, node);
              case Fenced.NotYet _ when !paged -> new Step.RequeueAfter(now, FENCE_POLL_INTERVAL);
              case Fenced.NotYet _, Fenced.Off _, Fenced.Refused _ -> new Step.NoChange(now);
            });
  }
}
