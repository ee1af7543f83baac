package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Order;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a group which serves, and may stay where it is, moves only with evidence: its target
 * has been up for the failback delay, and has not just failed to start it. In every planned move,
 * an exclusive program has stopped before its addresses leave. An owner without one keeps the
 * address on its interface until the cloud has moved it. It goes by the real boots, the journal,
 * the cloud and the stored orders.
 */
final class ProofBeforeMove implements Invariant {
  private record Boot(String node, String id) {}

  private record Attempt(String group, Boot boot) {}

  /** A move that has begun, and the addresses that have not reached its target yet. */
  private record Move(
      ClusterEvent.HandoverBegun begun,
      long begunNanos,
      String from,
      String to,
      List<Address> behind) {}

  /** A function may be paused for so long between its decision and its commit. */
  private static final long PAUSE_NANOS = Duration.ofMinutes(4).toNanos();

  private final Map<Boot, Long> bootedNanos = new HashMap<>();
  private final Map<Attempt, Long> failedNanos = new HashMap<>();
  private final Map<String, Move> moves = new HashMap<>();

  /** The planned moves of groups with an exclusive program, by group. */
  private final Map<String, Move> stops = new HashMap<>();

  /** Until when the cloud may show an address at a node that it has just left. */
  private long staleUntilNanos = -1;

  @Override
  public String name() {
    return "proof-before-move";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.MachineLogged(_, String node, _) ->
          bootedNanos.putIfAbsent(
              new Boot(node, truth.node(node).lastBoot()), violations.nowNanos());
      case Fact.Committed commit when truth.ledger() != null -> {
        Ledger ledger = Objects.requireNonNull(truth.ledger());
        for (ClusterEvent event : commit.events()) {
          if (event instanceof ClusterEvent.HandoverBegun begun) {
            moves.remove(begun.group());
            noteStop(begun, ledger.spec(), violations.nowNanos());
            check(begun, commit.view(), ledger, truth, violations);
          }
          note(event, commit.view(), ledger.spec(), violations.nowNanos());
        }
      }
      case Fact.Stored _ -> {
        failedNanos.clear(); // Another record does not know these failures.
        moves.clear();
        stops.clear();
      }
      case Fact.MoveRequested call -> check(call, truth, violations);
      case Fact.FaultBegan began when began.fault().kind() == FaultKind.CLOUD_STALE ->
          staleUntilNanos = Math.max(staleUntilNanos, began.fault().untilNanos());
      case Fact.Led _ ->
          moves.values().forEach(move -> move.behind().removeIf(a -> truth.pointsTo(a, move.to())));
      case Fact.Ordered ordered ->
          ordered.orders().orders().forEach(order -> check(order, ordered.node(), violations));
      default -> {}
    }
  }

  private void noteStop(ClusterEvent.HandoverBegun begun, ClusterSpec spec, long nowNanos) {
    stops.remove(begun.group());
    String from = begun.from();
    String to = begun.to();
    if (from != null
        && to != null
        && !begun.cause().isUnplanned()
        && !begun.cause().movesOnlyAddresses()
        && !(begun.cause() instanceof Cause.FirstStart)
        && spec.group(begun.group()).filter(GroupSpec::hasExclusiveProgram).isPresent()) {
      stops.put(begun.group(), new Move(begun, nowNanos, from, to, List.of()));
    }
  }

  /** Without its address, a program can neither finish its requests nor close its connections. */
  private void check(Fact.MoveRequested call, GroundTruth truth, Violations violations) {
    Move move = stops.get(call.group());
    Ledger ledger = truth.ledger();
    if (move == null || ledger == null || !move.to().equals(call.node())) {
      return;
    }
    NodeGroundTruth owner = truth.node(move.from());
    long sinceNanos = move.begunNanos() - PAUSE_NANOS;
    boolean runs =
        ledger.spec().group(call.group()).stream()
            .flatMap(group -> group.controlledServices().stream())
            .map(NodeGroundTruth::instance)
            .anyMatch(service -> owner.runs(service) && !owner.wasFaulted(service));
    // A holder that is lost or does not stop in time is judged by the rules of a failover.
    if (runs
        && !owner.wasImpairedSince(sinceNanos)
        && !owner.wasAccusedSince(sinceNanos)
        && !owner.anyFault().heldSince(sinceNanos)
        && !truth.wereClocksWrongSince(sinceNanos)
        && !truth.specChangedBetween(sinceNanos, violations.nowNanos())) {
      violations.report(call.line() + ", but " + move.from() + " has not stopped the group yet");
    }
  }

  private void check(Order order, String node, Violations violations) {
    Move move = moves.get(order.group());
    if (move != null
        && move.from().equals(node)
        && !move.behind().isEmpty()
        && order.role() == Role.STANDBY
        && order.epoch() >= move.begun().epoch()) {
      if (staleUntilNanos >= move.begunNanos()) {
        violations.excuse(Excuse.STALE_ANSWER);
        moves.remove(order.group());
      } else {
        violations.report(
            move.begun() + ", but its owner is told to stop before the addresses have moved");
      }
    }
  }

  private void note(ClusterEvent event, FunctionView view, ClusterSpec spec, long nowNanos) {
    switch (event) {
      case ClusterEvent.HandoverBegun(String group, _, _, _, Cause.StartFailed(String node)) ->
          failedNanos.putIfAbsent(new Attempt(group, boot(view, node)), nowNanos);
      case ClusterEvent.HandoverBegun(String group, _, _, _, Cause.ServiceFailed failed)
          when failed.failCount() >= ResourceReport.FATAL && isExclusive(spec, group, failed) ->
          failedNanos.putIfAbsent(new Attempt(group, boot(view, failed.node())), nowNanos);
      case ClusterEvent.OwnerChanged served -> {
        failedNanos.remove(new Attempt(served.group(), boot(view, served.to())));
        stops.remove(served.group());
      }
      case ClusterEvent.OperatorActed(OperatorCommand.Cleanup _, _) -> failedNanos.clear();
      case ClusterEvent.SpecApplied _ -> {
        failedNanos.clear();
        moves.clear();
      }
      default -> {}
    }
  }

  private static boolean isExclusive(ClusterSpec spec, String group, Cause.ServiceFailed of) {
    return spec.group(group).stream()
        .flatMap(its -> its.exclusiveServices().stream())
        .anyMatch(service -> service.name().equals(of.resource()));
  }

  /** Returns the boot that a function has seen the node in. It may have ended just now. */
  private static Boot boot(FunctionView view, String node) {
    return new Boot(node, view.boot(node));
  }

  private void check(
      ClusterEvent.HandoverBegun begun,
      FunctionView view,
      Ledger ledger,
      GroundTruth truth,
      Violations violations) {
    ClusterSpec spec = ledger.spec();
    GroupSpec group = spec.group(begun.group()).orElse(null);
    String from = begun.from();
    String to = begun.to();
    boolean unasked =
        begun.cause() instanceof Cause.BetterNode
            || (begun.cause() instanceof Cause.NodeDraining drain && !drain.notice().isFinal());
    if (!unasked
        || group == null
        || from == null
        || to == null
        || !servesAndMayStay(group, from, ledger, truth)
        || truth.wasAClockWrongSince(to, 0)) {
      return;
    }
    lack(new Attempt(group.name(), boot(view, to)), spec.limits(), violations.nowNanos())
        .ifPresent(why -> violations.report(begun + ", but " + why));
    if (!group.controlledServices().isEmpty() && !group.hasExclusiveProgram()) {
      List<Address> behind = new ArrayList<>(group.addresses());
      behind.removeIf(address ->
          truth.pointsTo(address, to)
              || !group.options(address.name()).managed()
              || (ledger.announced().hasFallenBack(group.name())
                  && address instanceof Address.Route route
                  && route.otherwise() != null));
      moves.put(group.name(), new Move(begun, violations.nowNanos(), from, to, behind));
    }
  }

  /** Returns the evidence that a target lacks; empty: none. */
  private Optional<String> lack(Attempt attempt, Limits limits, long nowNanos) {
    Long booted = bootedNanos.get(attempt.boot());
    if (booted != null && nowNanos - booted < limits.failbackDelay().toNanos()) {
      return Optional.of(
          attempt.boot().node() + " has been up for only " + Duration.ofNanos(nowNanos - booted));
    }
    return Optional.ofNullable(failedNanos.get(attempt))
        .filter(failed -> nowNanos - failed < limits.window().toNanos() - PAUSE_NANOS)
        .map(failed -> "it failed to start there " + Duration.ofNanos(nowNanos - failed) + " ago");
  }

  /** Whether the owner really runs the group, has long been well, and nothing may send it away. */
  private static boolean servesAndMayStay(
      GroupSpec group, String owner, Ledger ledger, GroundTruth truth) {
    Ledger before = truth.formerLedger();
    ClusterSpec spec = ledger.spec();
    NodeGroundTruth node = truth.node(owner);
    long sinceNanos = ledger.atNanos() - PAUSE_NANOS;
    return before != null
        && before.announced().group(group.name()).isServedBy(owner)
        && spec.node(owner).isPresent()
        && truth.machines().stream()
            .noneMatch(other -> !other.equals(owner) && truth.node(other).hasRun(group, sinceNanos))
        && !ledger.intent().destroyed()
        && !ledger.intent().isMoved(group.name())
        && spec.symmetric()
        && spec.constraints().stream().noneMatch(c -> mayForce(c, group, spec))
        && !node.isEmptied(spec, sinceNanos)
        && !node.isLeaving()
        && !node.wasImpairedSince(sinceNanos)
        && node.hasRunItsBeaconSince(sinceNanos)
        && !truth.specChangedBetween(sinceNanos, ledger.atNanos())
        && group.services().stream()
            .map(NodeGroundTruth::instance)
            .allMatch(service -> node.runs(service) && !node.wasFaulted(service));
  }

  private static boolean mayForce(Constraint constraint, GroupSpec group, ClusterSpec spec) {
    Stream<String> named =
        switch (constraint) {
          case Constraint.OnNode on -> on.score().value() < 0 ? Stream.of(on.group()) : Stream.of();
          case Constraint.ByRule by -> by.score().value() < 0 ? Stream.of(by.group()) : Stream.of();
          case Constraint.Colocation pair -> Stream.of(pair.group(), pair.with());
          case Constraint.Order order -> Stream.of(order.first(), order.then());
        };
    return named.flatMap(name -> spec.groupOf(name).stream()).anyMatch(group::equals);
  }
}
