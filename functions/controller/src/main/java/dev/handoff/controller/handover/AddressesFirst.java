package dev.handoff.controller.handover;

import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Constraint;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The move of a group whose only exclusive part is an address on the interface, as with a proxy
 * that runs everywhere. No program has requests to finish, so the old owner keeps the address until
 * the cloud shows it at the next owner. That holds in a failover too, because a proxy that has
 * crashed is often back before the cloud has answered. It happens under the old epoch. The handover
 * proper follows, and keeps the rule of {@link Holders} like any other.
 */
final class AddressesFirst {

  private AddressesFirst() {}

  /** Returns the step that begins, continues or cancels such a move; empty: none is due. */
  static Optional<Step> step(HandoverContext c, Assignment now) {
    String best = c.placement().node();
    if (best == null) {
      return Optional.empty();
    }
    if (now.isMovingAhead() && now.phase() instanceof Phase.Moving phase) {
      // If the owner fails meanwhile, the addresses are on the right way already.
      if (best.equals(now.destination())) {
        return AddressCheck.pending(c, now, phase)
            .or(() -> Optional.of(handOver(c, AddressCheck.answered(c, now), phase.handover())));
      }
      if (best.equals(now.owner()) && isInSameBoot(c, now)) {
        return Optional.of(callOff(c, now, phase));
      }
    }
    return !best.equals(now.owner()) && ownerKeepsThem(c, now) && gainsByIt(c, now)
        ? Optional.of(sendAhead(c, now, best))
        : Optional.empty();
  }

  /** Returns whether the owner has the addresses, reaches the store, and has not given up. */
  private static boolean ownerKeepsThem(HandoverContext c, Assignment now) {
    if (!(c.verdict(now.owner()) instanceof LivenessVerdict.Alive owner)
        || owner.heardBy() != null
        || !now.isOnlyWith(owner.beat().node(), owner.beat().boot())) {
      return false;
    }
    return switch (new ReportedState(owner.beat(), c.group()).progress()) {
      case ACTIVE, UNMANAGED, STARTING, RETRYING -> true;
      case BACKUP, STOPPING, STOP_FAILED, FAILED -> false;
    };
  }

  /**
   * Returns whether clients gain if the addresses go ahead. A group without an exclusive service
   * has nothing to stop, so its owner changes at once.
   */
  private static boolean gainsByIt(HandoverContext c, Assignment now) {
    return !c.group().controlledServices().isEmpty()
        && !c.group().hasExclusiveProgram()
        && !now.addresses(c.group()).isEmpty()
        && c.placement().inactive().isEmpty()
        && !isTiedToAnotherGroup(c);
  }

  /**
   * Returns whether a constraint ties the group to another one. Such groups begin their handovers
   * in one commit. If each waited for its own addresses, one could move and the other be called
   * off, or an address could leave before the groups that depend on it have stopped.
   */
  private static boolean isTiedToAnotherGroup(HandoverContext c) {
    return c.cluster().constraints().stream()
        .flatMap(constraint ->
            switch (constraint) {
              case Constraint.Order order -> Stream.of(order.first(), order.then());
              case Constraint.Colocation pair when pair.score().isInfinity() ->
                  Stream.of(pair.group(), pair.with());
              case Constraint.Colocation _, Constraint.OnNode _, Constraint.ByRule _ ->
                  Stream.<String>empty();
            })
        .anyMatch(name -> c.group().name().equals(name) || c.group().resource(name).isPresent());
  }

  private static boolean isInSameBoot(HandoverContext c, Assignment now) {
    return c.report(now.owner()).stream().allMatch(r -> r.beat().boot().equals(now.ownerBoot()));
  }

  /** The journal names the epoch that the next owner will get. */
  private static Step sendAhead(HandoverContext c, Assignment now, String to) {
    if (!c.verdict(to).canTakeGroups()) {
      return c.waitFor(to, now);
    }
    Cause cause = c.placement().cause();
    var handover = HandoverStart.handover(c, now, now.owner(), cause).withAddressesTo(to);
    return Step.Advance.to(
        now.withPhase(Phase.Moving.beforeFirstCall(handover, null, true)),
        new ClusterEvent.HandoverBegun(c.group().name(), now.owner(), to, now.epoch() + 1, cause));
  }

  private static Step handOver(HandoverContext c, Assignment now, Handover ahead) {
    Cause present = c.placement().cause();
    return HandoverStart.begin(c, now, present.isFailure() ? present : ahead.cause(), ahead);
  }

  /** Some addresses may have moved, or may still move, so all are brought back to the owner. */
  private static Step callOff(HandoverContext c, Assignment now, Phase.Moving phase) {
    String to = Objects.requireNonNull(now.destination());
    boolean givenUp =
        c.record()
            .constraints()
            .contains(
                RuntimeConstraint.withoutRequester(
                    c.group().name(),
                    Objects.requireNonNull(now.owner()),
                    RuntimeConstraint.Kind.PINNED,
                    null));
    String why =
        phase.refusal() != null
            ? "the cloud refused it"
            : c.record()
                .failedProbation(c.group().name(), to)
                .map(Probation::failure)
                .orElse(
                    givenUp
                        ? "the cloud did not confirm it in time"
                        : "it is no longer the best node");
    Cause cause = new Cause.Cancelled(to, why);
    return Step.Advance.to(
        now.withPhase(
            Phase.Moving.beforeFirstCall(
                Handover.start(to, cause, c.now(), Duration.ZERO), null, true)),
        new ClusterEvent.HandoverBegun(c.group().name(), to, now.owner(), now.epoch(), cause));
  }
}
