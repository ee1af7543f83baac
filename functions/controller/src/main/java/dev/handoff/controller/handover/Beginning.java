package dev.handoff.controller.handover;

import dev.handoff.controller.liveness.Verdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.spec.Fencing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The first step of a handover: whether it may begin now, and in which phase. */
final class Beginning {

  /** What a node is given beyond its own timeouts, for beats and calls on their way. */
  static final Duration GRACE = Duration.ofSeconds(2);

  private Beginning() {}

  /**
   * Begins a handover.
   *
   * @param to the new owner; null: the group is to be stopped
   */
  static Step of(HandoverContext s, @Nullable String to, Cause cause) {
    if (to == null && s.assignment().owner() == null && !s.epochs().areOutdated()) {
      return new Step.NoChange(s.assignment());
    }
    if (to != null && !s.verdict(to).canTakeGroups()) {
      return s.verdict(to) instanceof Verdict.Suspect suspect
          ? new Step.RequeueAfter(s.assignment(), suspect.lookAgain())
          : new Step.NoChange(s.assignment());
    }
    if (s.epochs().areOutdatedAndUnreadable()) {
      return new Step.NoChange(s.assignment()); // Who runs it at present must be known first.
    }
    List<Instant> recent = recentMoves(s);
    if (countsAsMove(to, s, cause) && recent.size() >= s.cluster().limits().maxMoves()) {
      Instant until = recent.getFirst().plus(s.cluster().limits().window());
      return Handovers.hold(s, new Hold.MoveLimitReached(recent.size(), until));
    }
    String from = runner(s, to);
    if (countsAsMove(to, s, cause)) {
      recent.add(s.now());
    }
    Assignment next =
        new Assignment(
            s.epochs().next(),
            to,
            to == null ? null : s.beat(to).orElseThrow().boot(),
            s.assignment().phase(),
            s.assignment().callsMayLandUntil(),
            recent,
            null,
            to == null ? List.of() : s.choice().inactive(),
            s.assignment().awaitingProbes());
    Handover handover =
        new Handover(
            Objects.equals(from, to) ? null : from,
            cause,
            s.now(),
            detect(s),
            s.epochs().trusted());
    return begun(s, next, handover);
  }

  private static Step begun(HandoverContext s, Assignment next, Handover handover) {
    ClusterEvent told =
        new ClusterEvent.HandoverBegun(
            s.group().name(), handover.from(), next.owner(), next.epoch(), handover.cause());
    if (mustRelease(s, handover)) {
      return new Step.Advance(next.in(releasing(s, handover)), told);
    }
    if (next.owner() == null) {
      return new Step.Advance(
          next.in(new Phase.Stopped(s.choice().reasons())),
          told,
          new ClusterEvent.GroupStopped(
              s.group().name(), next.epoch(), handover.cause(), s.choice().reasons()));
    }
    return switch (Handovers.move(s, next, handover, null)) {
      case Step.Move move -> new Step.Move(move.next(), List.of(told));
      case Step.RequeueAfter later -> new Step.Advance(later.next(), told);
      case Step.WaitForNode later -> new Step.Advance(later.next(), told);
      case Step.Advance advance -> {
        List<ClusterEvent> all = new ArrayList<>(List.of(told));
        all.addAll(advance.events());
        yield new Step.Advance(advance.next(), all);
      }
      case Step other -> throw new IllegalStateException("a move cannot begin with " + other);
    };
  }

  /** The old owner has the time that its stops may take, and two beats to say so. */
  static Phase.Releasing releasing(HandoverContext s, Handover handover) {
    Duration patience =
        s.group().stopTime().plus(s.cluster().beat().interval().multipliedBy(2)).plus(GRACE);
    return new Phase.Releasing(handover, s.now().plus(patience));
  }

  private static boolean mustRelease(HandoverContext s, Handover handover) {
    String from = handover.from();
    if (from == null || (s.hasStopped(from) && !s.epochs().areForgottenBy(from))) {
      return false;
    }
    return !s.isGone(from) || s.cluster().fence() == Fencing.STOP;
  }

  /** The node that may still run the group. */
  private static @Nullable String runner(HandoverContext s, @Nullable String to) {
    Assignment now = s.assignment();
    String known =
        switch (now.phase()) {
          case Phase.Stopped _ -> null;
          case Phase.Releasing releasing -> releasing.handover().from();
          case Phase.Moving _, Phase.Starting _, Phase.Settled _, Phase.PartiallyActive _ ->
              now.owner();
        };
    if (known == null) {
      return s.runnerBeside(to);
    }
    String stray = known.equals(to) || s.isReleased(known) ? s.runnerBeside(to) : null;
    if (stray != null) {
      return stray;
    }
    Handover underWay = now.phase().handoverUnderWay();
    String former = underWay == null ? null : underWay.from();
    return known.equals(to) && s.goesByOlderOrders(former) ? former : known;
  }

  /** Moves that a person has asked for, and starts of what ran nowhere, are no flapping. */
  private static boolean countsAsMove(@Nullable String to, HandoverContext s, Cause cause) {
    return to != null
        && s.assignment().owner() != null
        && !to.equals(s.assignment().owner())
        && !(cause instanceof Cause.Operator)
        && !(cause instanceof Cause.NodeStandby)
        && !staysAfterAll(to, s);
  }

  /** Parked there, a group that has been asked to stop and has not moved would run nowhere. */
  private static boolean staysAfterAll(String to, HandoverContext s) {
    return s.assignment().phase() instanceof Phase.Releasing releasing
        && to.equals(releasing.handover().from());
  }

  private static List<Instant> recentMoves(HandoverContext s) {
    Instant since = s.now().minus(s.cluster().limits().window());
    return new ArrayList<>(
        s.assignment().moves().stream().filter(move -> move.isAfter(since)).toList());
  }

  /** How long the trouble had lasted, as far as it can be known. */
  private static Duration detect(HandoverContext s) {
    return switch (s.verdict(s.assignment().owner())) {
      case Verdict.Silent silent -> silent.silentFor();
      case Verdict.Alive alive -> sensible(Duration.between(alive.beat().sent(), s.now()));
      case Verdict.Left left -> sensible(Duration.between(left.beat().sent(), s.now()));
      case Verdict.Suspect _, Verdict.NeverHeard _, Verdict.Unreadable _ -> Duration.ZERO;
    };
  }

  /** Nothing at all where the node's clock cannot be right. */
  private static Duration sensible(Duration duration) {
    boolean absurd = duration.isNegative() || duration.compareTo(MissedBeat.LONGEST) > 0;
    return absurd ? Duration.ZERO : duration;
  }
}
