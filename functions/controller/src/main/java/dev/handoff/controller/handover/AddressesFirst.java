package dev.handoff.controller.handover;

import dev.handoff.controller.handover.Holders.Clearance;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.Constraint;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * While the owner serves, the step that may fail comes before the step that hurts. The addresses
 * move under the old epoch, while the old owner keeps its start order and serves. The handover
 * proper begins once the cloud shows them at the next owner, and keeps the rule of {@link Holders}
 * like any other. Until then the move can be called off, and no client has noticed it.
 */
final class AddressesFirst {

  private AddressesFirst() {}

  /** Returns the step that begins, continues or calls off such a move; empty: none is due. */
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
    return !best.equals(now.owner()) && gainsByIt(c, now) && ownerServes(c, now)
        ? Optional.of(sendAhead(c, now, best))
        : Optional.empty();
  }

  /** A group without an exclusive service has nothing to stop, so its owner changes at once. */
  private static boolean gainsByIt(HandoverContext c, Assignment now) {
    return !c.cluster().options().contains(ClusterOption.STOP_FIRST)
        && !c.group().controlledServices().isEmpty()
        && !now.addresses(c.group()).isEmpty()
        && c.placement().inactive().isEmpty()
        && c.record().deletion() == null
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

  /**
   * The cause of the move does not matter. A service may be at its threshold and up again. If it
   * were stopped first and the cloud were down, clients would wait for as long as that lasts.
   */
  private static boolean ownerServes(HandoverContext c, Assignment now) {
    boolean hasAddresses =
        now.phase() instanceof Phase.Settled
            || now.phase() instanceof Phase.Starting
            || now.isMovingAhead()
            || (now.phase() instanceof Phase.Moving moving
                && moving.handover().cause() instanceof Cause.CalledOff);
    return hasAddresses
        && now.otherHolders().isEmpty()
        && isInSameBoot(c, now)
        && c.verdict(now.owner()) instanceof LivenessVerdict.Alive owner
        && owner.heardBy() == null
        && c.report(now.owner()).filter(Holders.ReportedState::serves).isPresent();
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
    var handover = new Handover(now.owner(), cause, c.now(), Duration.ZERO).sendingAddressesTo(to);
    return new Step.Advance(
        now.in(new Phase.Moving(handover, null, true)),
        new ClusterEvent.HandoverBegun(c.group().name(), now.owner(), to, now.epoch() + 1, cause));
  }

  private static Step handOver(HandoverContext c, Assignment now, Handover ahead) {
    Cause present = c.placement().cause();
    return HandoverStart.begin(c, now, present.isUnplanned() ? present : ahead.cause(), ahead);
  }

  /** Some addresses may have moved, or may still move, so all are brought back to the owner. */
  private static Step callOff(HandoverContext c, Assignment now, Phase.Moving phase) {
    String to = Objects.requireNonNull(now.destination());
    boolean givenUp = c.record().node(to).standing(c.group().name()).isPaused(c.now());
    String why =
        phase.refusal() != null
            ? "the cloud refused it"
            : givenUp ? "the cloud did not confirm it in time" : "it is no longer the best node";
    Cause cause = new Cause.CalledOff(to, why);
    return new Step.Advance(
        now.in(new Phase.Moving(new Handover(to, cause, c.now(), Duration.ZERO), null, true)),
        new ClusterEvent.HandoverBegun(c.group().name(), to, now.owner(), now.epoch(), cause));
  }

  /**
   * The addresses have gone ahead, and now the old owner cannot stop. The next owner may not start
   * until a person acts, but the service that will not stop may still answer. So it gets them back.
   *
   * @param held the step that puts the group on hold because of this holder
   */
  static Step returnIfAhead(HandoverContext c, Step held, String holder, Handover handover) {
    if (handover.arrived() == null
        || !holder.equals(handover.from())
        || !c.verdict(holder).canTakeGroups()) {
      return held;
    }
    var back = new Phase.Moving(handover.sendingAddressesTo(holder), null, false);
    return new Step.Advance(held.next().in(back), held.events());
  }

  /** Continues {@link #returnIfAhead}. The holder has had its time to stop, and gets no more. */
  static Step returning(HandoverContext c, Assignment now, Phase.Moving phase) {
    var again = new Phase.Releasing(phase.handover().sendingAddressesTo(null), c.now());
    return Holders.inState(c, now, Clearance.UNCLEAN).contains(now.destination())
        ? AddressCheck.pending(c, now, phase)
            .orElseGet(() -> new Step.Advance(AddressCheck.answered(c, now).in(again)))
        : new Step.Advance(now.in(again), List.of());
  }
}
