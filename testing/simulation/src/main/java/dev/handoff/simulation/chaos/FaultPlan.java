package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.TimeLimits;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the faults of one scenario. Each uses only some kinds of faults, but more often: with all
 * kinds together, faults would mask each other's effects (Groce et al., "Swarm Testing", 2012).
 */
final class FaultPlan {

  /** What every cluster meets sooner or later. An operator's command includes a drain. */
  private static final Set<FaultKind> EVERYDAY =
      EnumSet.of(
          FaultKind.NODE_CRASH,
          FaultKind.NODE_REBOOT,
          FaultKind.NODE_LEAVE,
          FaultKind.PARTITION,
          FaultKind.SLOW_CALLS,
          FaultKind.SERVICE_CRASH,
          FaultKind.SERVICE_FAILS,
          FaultKind.STORE_SLOW,
          FaultKind.CLOUD_SLOW,
          FaultKind.OPERATOR);

  /** The weight of an everyday kind of fault in a draw; the other kinds of a scenario have 1. */
  private static final int EVERYDAY_WEIGHT = 3;

  /** The share of faults that wait for a handover to change its phase. */
  private static final double AIMED = 0.25;

  /** A handover has up to four changes of phase. */
  private static final int PHASES = 4;

  /** Faults of a node's way to the store. Node and controller may judge them differently. */
  private static final List<FaultKind> OF_CONTACT =
      List.of(
          FaultKind.CUT,
          FaultKind.REPLIES_LOST,
          FaultKind.REPLIES_LATE,
          FaultKind.SLOW_NETWORK,
          FaultKind.SLOW_CALLS,
          FaultKind.PARTITION);

  /** The share of scenarios with self-fencing that begin with two lasting faults of contact. */
  private static final double LOSING_CONTACT = 0.8;

  /** The share of all scenarios that have a lasting fault of any kind. */
  private static final double LASTING = 0.35;

  /** The shares of scenarios with an outside-check whose owner drops clients, or that block it. */
  private static final double DROPPING = 0.4;

  private static final double BLOCKED = 0.1;

  /** The share of lasting faults during which the cloud does not help, and how. */
  private static final double REFUSED = 0.1;

  private static final List<FaultKind> REFUSALS =
      List.of(FaultKind.CLOUD_REFUSES, FaultKind.CLOUD_REFUSES_ONE, FaultKind.FENCE_FAILS);

  /** The share of scenarios whose owner dies while every call of the cloud is slow, or silent. */
  private static final double IN_A_STORM = 0.15;

  /**
   * Faults that end a node's lease, and faults that may then delay its stop. By chance the two
   * would rarely meet.
   */
  private static final Set<FaultKind> CUTTING_OFF =
      EnumSet.of(
          FaultKind.CUT, FaultKind.PARTITION, FaultKind.REPLIES_LOST, FaultKind.REPLIES_LATE);

  private static final Set<FaultKind> DELAYING_A_STOP =
      EnumSet.of(
          FaultKind.BEACON_CRASH,
          FaultKind.BEACON_RESTARTS,
          FaultKind.BEACON_STALLS,
          FaultKind.NODE_STALLS,
          FaultKind.STOP_HANGS,
          FaultKind.DISK_FAILS);

  /** Faults that matter only if another one causes a start or a stop, so they must last long. */
  private static final List<FaultKind> SLOWING = List.of(FaultKind.START_SLOW, FaultKind.STOP_SLOW);

  /** The share of scenarios that have them. */
  private static final double SLOWED = 0.2;

  private final List<ClusterSpec> specs;
  private final Provider provider;
  private final SeededRandom random;
  private final List<Fault> faults = new ArrayList<>();

  /** When all faults have ended; not known until the short ones are added. */
  private long endNanos = Long.MAX_VALUE;

  /** Begins an empty plan. */
  FaultPlan(List<ClusterSpec> specs, Provider provider, SeededRandom random) {
    this.specs = specs;
    this.provider = provider;
    this.random = random;
  }

  /** Returns the faults in the order of their time. */
  List<Fault> faults() {
    return faults.stream().sorted(Comparator.comparingLong(Fault::atNanos)).toList();
  }

  /**
   * Adds long faults of the node that serves, one after the other, and returns when the cluster has
   * recovered from the last. Among short faults, a cluster that waits for ever would look like one
   * that needs a little longer. So each is alone, and lasts for longer than the checkers wait.
   */
  Duration lasting(Duration from) {
    ClusterSpec spec = specs.getFirst();
    long beatNanos = spec.beat().interval().toNanos();
    long atNanos = from.toNanos();
    for (FaultKind kind : lastingKinds(spec)) {
      long nanos =
          TimeLimits.longestOutageLimit(spec).toNanos() + beatNanos * random.between(20, 40);
      faults.add(fault(kind, atNanos).withDuration(nanos).withTarget(0, Fault.OWNER));
      if (random.chance(REFUSED)) {
        faults.add(fault(random.pick(REFUSALS), atNanos).withDuration(nanos));
      }
      atNanos += nanos + beatNanos * random.between(20, 40);
    }
    if (random.chance(IN_A_STORM)) {
      long nanos =
          TimeLimits.longestOutageLimit(spec).plus(TimeLimits.SLOW_CLOUD_ALLOWANCE).toNanos()
              + 20 * beatNanos;
      FaultKind cloud = random.pick(List.of(FaultKind.CLOUD_SLOW, FaultKind.CLOUD_DOWN));
      faults.add(new Fault(cloud, atNanos, nanos, 0, 0, 1, random.next()));
      faults.add(
          fault(FaultKind.NODE_CRASH, atNanos).withDuration(nanos).withTarget(0, Fault.OWNER));
      atNanos += nanos + beatNanos * random.between(20, 40);
    }
    return Duration.ofNanos(atNanos);
  }

  /** With self-fencing, a fault of contact takes the service away, so each kind of it matters. */
  private List<FaultKind> lastingKinds(ClusterSpec spec) {
    List<FaultKind> kinds = new ArrayList<>();
    if (spec.selfFencing().action() != SelfFencing.Action.IGNORE && random.chance(LOSING_CONTACT)) {
      List<FaultKind> others = new ArrayList<>(OF_CONTACT);
      kinds.add(others.remove(random.below(others.size())));
      kinds.add(random.pick(others));
    }
    if (isChecked() && random.chance(DROPPING)) {
      kinds.add(FaultKind.DROPS_CLIENTS);
    }
    if (random.chance(LASTING)) {
      kinds.add(
          random.pick(
              possibleKinds().filter(kind -> kind.isNodeFault() && !kind.isOfLink()).toList()));
    }
    return kinds;
  }

  /**
   * Adds short faults.
   *
   * @param end the time by which all faults have ended
   */
  void scatter(Duration from, Duration end, Duration meanGap) {
    endNanos = end.toNanos();
    List<FaultKind> kinds = kinds();
    long atNanos = from.toNanos();
    while (atNanos < endNanos) {
      Fault fault = fault(random.pick(kinds), atNanos);
      if (random.chance(AIMED)) {
        faults.add(fault.withPhases(1 + random.below(PHASES)));
      } else {
        faults.add(fault);
        addCompanions(fault, kinds);
      }
      atNanos += random.between(0, random.chance(0.2) ? beatNanos(fault) : 2 * meanGap.toNanos());
    }
  }

  /** In some scenarios, blocks the port between the nodes from the start until all faults end. */
  void blockPortAtTimes() {
    if (isChecked() && random.chance(BLOCKED)) {
      faults.add(fault(FaultKind.PORT_BLOCKED, 0).withDuration(endNanos).withTarget(0, 0));
    }
  }

  /** In some scenarios, slows a service on most nodes, from a random time until all faults end. */
  void slowServicesAtTimes(Duration from) {
    if (!random.chance(SLOWED)) {
      return;
    }
    for (FaultKind kind : SLOWING) {
      long atNanos = random.between(from.toNanos(), endNanos);
      Fault slow = fault(kind, atNanos).withDuration(endNanos - atNanos);
      IntStream.range(0, specs.get(slow.cluster()).nodes().size())
          .filter(_ -> random.chance(0.8))
          .forEach(node -> faults.add(slow.withTarget(slow.cluster(), node)));
    }
  }

  private boolean isChecked() {
    return specs.getFirst().groups().getFirst().outside() != null;
  }

  /** Adds the faults of a pool from this time to the end of the short ones. */
  void replaceMembers(Duration from, Duration meanGap) {
    List<FaultKind> kinds =
        Stream.of(FaultKind.values())
            .filter(kind -> kind.isOfPool() && (kind == FaultKind.REPLACED || random.chance(0.7)))
            .toList();
    for (long atNanos = from.toNanos() + random.between(0, meanGap.toNanos());
        atNanos < endNanos;
        atNanos += random.between(0, 2 * meanGap.toNanos())) {
      faults.add(fault(random.pick(kinds), atNanos));
    }
  }

  /** Failing monitors look like a lost dependency to Handoff, so only their model draws them. */
  private Stream<FaultKind> possibleKinds() {
    return Stream.of(FaultKind.values())
        .filter(kind -> kind != FaultKind.FAILING_MONITORS && !SLOWING.contains(kind))
        .filter(kind -> kind.happensAt(provider) && !kind.isOfPool());
  }

  /** Returns the kinds of this scenario, each as often as its weight says. */
  private List<FaultKind> kinds() {
    List<FaultKind> kinds = new ArrayList<>();
    double rareShare = 0.05 + 0.3 * random.fraction();
    double linkShare = specs.getFirst().beat().link() == null ? 0 : 0.4;
    for (FaultKind kind : possibleKinds().toList()) {
      boolean everyday = EVERYDAY.contains(kind);
      if (random.chance(everyday ? 0.5 : kind.isOfLink() ? linkShare : rareShare)) {
        kinds.addAll(Collections.nCopies(everyday ? EVERYDAY_WEIGHT : 1, kind));
      }
    }
    return kinds.isEmpty() ? List.of(FaultKind.NODE_CRASH) : kinds;
  }

  private void addCompanions(Fault fault, List<FaultKind> kinds) {
    if (CUTTING_OFF.contains(fault.kind())) {
      addDuringLease(fault, kinds);
    }
    if (fault.kind() == FaultKind.SPEC_CHANGE && random.chance(0.6)) {
      faults.add(missing(fault));
    }
  }

  /** Adds further faults of a node that is cut off, while its lease runs out. */
  private void addDuringLease(Fault cut, List<FaultKind> kinds) {
    long timeoutNanos = specs.get(cut.cluster()).beat().timeout().toNanos();
    for (FaultKind kind : kinds) {
      long atNanos = cut.atNanos() + random.between(0, timeoutNanos);
      if (DELAYING_A_STOP.contains(kind) && atNanos < endNanos && random.chance(0.25)) {
        faults.add(fault(kind, atNanos).withTarget(cut.cluster(), cut.node()));
      }
    }
  }

  /** Returns a fault by which a node misses a change of the spec, or the change back. */
  private Fault missing(Fault change) {
    FaultKind kind =
        random.pick(List.of(FaultKind.PARTITION, FaultKind.CUT, FaultKind.PLAN_REFUSED));
    long beatNanos = beatNanos(change);
    long appliedNanos = random.chance(0.3) ? change.atNanos() : change.untilNanos();
    long atNanos =
        Math.clamp(appliedNanos + random.between(0, 3 * beatNanos) - 2 * beatNanos, 0, endNanos);
    long lastingNanos = Math.min(random.between(beatNanos, 30 * beatNanos), endNanos - atNanos);
    return new Fault(
        kind, atNanos, lastingNanos, change.cluster(), change.node(), 1, random.next());
  }

  /** Most faults last for about a timeout, which is four beats by default, and some far longer. */
  private Fault fault(FaultKind kind, long atNanos) {
    int cluster = random.below(specs.size());
    ClusterSpec spec = specs.get(cluster);
    long beatNanos = spec.beat().interval().toNanos();
    long longestNanos = beatNanos * random.pick(List.of(4, 4, 4, 10, 10, 10, 10, 25, 25, 80));
    long lastingNanos = Math.min(random.between(beatNanos / 4, longestNanos), endNanos - atNanos);
    double strength =
        switch (kind) {
          case FUNCTION_KILLED -> 0.02 + 0.3 * random.fraction();
          case FUNCTION_FROZEN -> 0.01 + 0.1 * random.fraction();
          case NODE_CLOCK_DRIFT, NODE_CLOCK_JUMP, RESTORE -> random.fraction();
          default -> random.chance(0.3) ? 1 : 0.05 + 0.9 * random.fraction();
        };
    int node = random.below(spec.nodes().size());
    return new Fault(kind, atNanos, lastingNanos, cluster, node, strength, random.next());
  }

  private long beatNanos(Fault fault) {
    return specs.get(fault.cluster()).beat().interval().toNanos();
  }
}
