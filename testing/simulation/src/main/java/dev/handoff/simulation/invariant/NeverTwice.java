package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant 4, which backs the promise "Once: no split brain": with fencing or self-fencing,
 * no exclusive service runs on two nodes at the same time. The checker looks at what really runs on
 * the machines. Two copies count as the same service if they have the same name or run the same
 * program, so a rename cannot hide a second copy.
 *
 * <p>A second copy needs an excuse when it starts, and for as long as both copies run:
 *
 * <ul>
 *   <li>The old node was unable to stop its copy, and the spec has no fencing to power it off:
 *       {@link Excuse#PAUSED_MACHINE}, {@link Excuse#UNKILLABLE} and {@link Excuse#STOP_SCRIPT}.
 *   <li>The controller could not know of the first copy, or stopped waiting for it under an earlier
 *       spec: {@link Excuse#LOST_TRACK} and {@link Excuse#BEFORE_PROTECTION}.
 *   <li>Handoff does not manage one of the copies: {@link Excuse#UNMANAGED}.
 * </ul>
 *
 * <p>Violations are printed as {@code never-twice}.
 */
final class NeverTwice implements Invariant {

  /**
   * The time that a machine gets, after it resumes from a pause, to send its service the kill
   * signal.
   */
  private static final Duration KILL_DELAY_AFTER_PAUSE = Duration.ofMillis(100);

  /**
   * The time until a beacon retries a failed stop. It waits 2 seconds for a kill to work, and tries
   * again 5 seconds later.
   */
  private static final Duration STOP_RETRY_DELAY = Duration.ofSeconds(7);

  /**
   * One running copy of a service. {@code service} is the {@linkplain NodeGroundTruth#nameOnMachine
   * name by which the machine knows the service}.
   */
  private record ServiceCopy(String node, String service) {}

  /** Two copies of an exclusive service that run at the same time. {@code second} started later. */
  private record Overlap(ServiceCopy first, ServiceCopy second) {

    String describe() {
      return "%s runs on %s and on %s".formatted(first.service(), first.node(), second.node());
    }
  }

  /**
   * The overlaps that have only a temporary excuse. They are checked again at every fact, until one
   * copy stops or a permanent excuse applies.
   */
  private final Set<Overlap> temporarilyExcusedOverlaps = new LinkedHashSet<>();

  @Override
  public String name() {
    return "never-twice";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    OperatorIntent intent = truth.intent();
    if (intent == null || !intent.spec().preventsSplitBrain()) {
      temporarilyExcusedOverlaps.clear();
      return;
    }
    ClusterSpec spec = intent.spec();
    if (!temporarilyExcusedOverlaps.isEmpty()) {
      if (fact instanceof Fact.MachineLogged log
          && temporarilyExcusedOverlaps.removeIf(
              overlap -> isLeftRunningByNewRecord(overlap, log, spec))) {
        violations.excuse(Excuse.UNMANAGED);
      }
      temporarilyExcusedOverlaps.removeIf(
          overlap -> !recheckOverlap(overlap, spec, truth, violations));
    }
    if (fact instanceof Fact.ServiceChanged changed
        && changed.running()
        && truth.node(changed.node()).isExclusive(changed.service())
        && !isAddressWithoutFencing(truth, changed)) {
      ServiceCopy second = new ServiceCopy(changed.node(), changed.service());
      for (String other : truth.machines()) {
        truth
            .node(other)
            .findRunningCopyOf(truth.node(second.node()), second.service())
            .filter(_ -> !other.equals(second.node()))
            .map(service -> new Overlap(new ServiceCopy(other, service), second))
            .ifPresent(overlap -> checkNewOverlap(overlap, spec, truth, violations));
      }
    }
  }

  /**
   * Returns whether the service is an address of a group that needs no fencing. The old owner may
   * keep such an address on its interface, where it gets no traffic.
   */
  private static boolean isAddressWithoutFencing(GroundTruth truth, Fact.ServiceChanged changed) {
    return truth
        .node(changed.node())
        .definition(changed.service())
        .filter(service ->
            service.kind() instanceof ServiceType.InterfaceAddress address
                && truth.hasBeenExemptFromFencing(address))
        .isPresent();
  }

  /** Reports a violation for a second copy that has just started, unless an excuse applies. */
  private void checkNewOverlap(
      Overlap overlap, ClusterSpec spec, GroundTruth truth, Violations violations) {
    ServiceCopy first = overlap.first();
    ServiceCopy second = overlap.second();
    long nowNanos = violations.nowNanos();
    if (truth.node(second.node()).isStartedFromOutside(second.service())
        || isOutsideBeaconControl(spec, truth, first, nowNanos)) {
      violations.excuse(Excuse.UNMANAGED);
      return;
    }
    Excuse excuse = findExcuseForMissedStop(spec, truth, first, nowNanos);
    if (excuse == null && hasClockMissedPause(spec, truth, second.node(), nowNanos)) {
      // The second node has just resumed from a pause, and is following an order from before the
      // pause.
      excuse = Excuse.PAUSED_MACHINE;
    }
    if (excuse != null) {
      temporarilyExcusedOverlaps.add(overlap);
    } else {
      excuse = findExcuseForUntrackedCopy(truth, overlap);
    }
    if (excuse == null) {
      violations.report(overlap.describe());
      return;
    }
    violations.excuse(excuse);
    truth.node(first.node()).recordRunOnTwoNodesWithExcuse(first.service());
    truth.node(second.node()).recordRunOnTwoNodesWithExcuse(second.service());
  }

  /**
   * Returns whether this log message shows that a newly created record has ordered one of the two
   * nodes to leave the group as it is. A new record stops nothing until it knows which node serves
   * the group, so the overlap may continue.
   */
  private static boolean isLeftRunningByNewRecord(
      Overlap overlap, Fact.MachineLogged log, ClusterSpec spec) {
    return Stream.of(overlap.first(), overlap.second())
        .filter(copy -> copy.node().equals(log.node()))
        .flatMap(copy -> spec.groupOf(copy.service()).stream())
        .anyMatch(group -> log.message().equals(group.name() + ": left as it is, epoch 0"));
  }

  private static @Nullable Excuse findExcuseForUntrackedCopy(GroundTruth truth, Overlap overlap) {
    Excuse first =
        truth.node(overlap.first().node()).findExcuseForUntrackedService(overlap.first().service());
    return first != null
        ? first
        : truth
            .node(overlap.second().node())
            .findExcuseForUntrackedService(overlap.second().service());
  }

  /**
   * Checks an ongoing overlap, and reports a violation if its excuse has ended. Returns true if a
   * temporary excuse still applies, so that the overlap must be checked again.
   */
  private static boolean recheckOverlap(
      Overlap overlap, ClusterSpec spec, GroundTruth truth, Violations violations) {
    List<ServiceCopy> both = List.of(overlap.first(), overlap.second());
    if (!both.stream().allMatch(copy -> truth.node(copy.node()).runs(copy.service()))) {
      return false;
    }
    Excuse untracked = findExcuseForUntrackedCopy(truth, overlap);
    if (untracked != null) {
      violations.excuse(untracked);
      return false;
    }
    for (ServiceCopy copy : both) {
      if (truth.node(copy.node()).isUnmanaged(copy.service())
          || isOutsideBeaconControl(spec, truth, copy, violations.nowNanos())) {
        violations.excuse(Excuse.UNMANAGED);
        return false;
      }
      if (findExcuseForMissedStop(spec, truth, copy, violations.nowNanos()) != null) {
        return true;
      }
    }
    violations.report(overlap.describe() + ", although the reason for that has ended");
    return false;
  }

  /**
   * Returns the excuse that explains why a node cannot stop its copy, or null if there is none.
   * With fencing the result is always null, because the controller must power off such a node.
   */
  private static @Nullable Excuse findExcuseForMissedStop(
      ClusterSpec spec, GroundTruth truth, ServiceCopy copy, long nowNanos) {
    NodeGroundTruth node = truth.node(copy.node());
    String service = copy.service();
    if (spec.fence() != Fencing.NONE) {
      return null;
    }
    if (node.machinePaused().wasTrueAnytimeSince(nowNanos - KILL_DELAY_AFTER_PAUSE.toNanos())
        || hasClockMissedPause(spec, truth, copy.node(), nowNanos)) {
      return Excuse.PAUSED_MACHINE;
    }
    if (node.isUnkillable(service)) {
      return Excuse.UNKILLABLE;
    }
    if (!needsBeaconToStop(spec, node, service)) {
      return null;
    }
    // The beacon stops services of this type one after another. Any unkillable service on the node
    // can therefore delay this service's stop.
    Duration timeout = truth.longestLeaseOf(copy.node(), nowNanos);
    if (node.anythingUnkillable()
        .wasTrueAnytimeSince(nowNanos - timeout.plus(STOP_RETRY_DELAY).toNanos())) {
      return Excuse.UNKILLABLE;
    }
    return node.beaconCannotStopServices().wasTrueAnytimeSince(nowNanos - timeout.toNanos())
        ? Excuse.STOP_SCRIPT
        : null;
  }

  /**
   * Returns whether the node's clock recently stood still during a pause, so that its expired lease
   * may still look valid to the node. With fencing this is no excuse, and the result is false.
   */
  private static boolean hasClockMissedPause(
      ClusterSpec spec, GroundTruth truth, String node, long nowNanos) {
    return spec.fence() == Fencing.NONE
        && truth
            .node(node)
            .clockStopped()
            .wasTrueAnytimeSince(nowNanos - truth.longestLeaseOf(node, nowNanos).toNanos());
  }

  /**
   * Returns whether only a working beacon can stop the service. Processes, systemd units and
   * addresses with a kernel lifetime do not need the beacon, because they end when their lease
   * expires.
   */
  private static boolean needsBeaconToStop(ClusterSpec spec, NodeGroundTruth node, String service) {
    Stream<Service> definitionsInSpec =
        spec.groupOf(service).stream()
            .flatMap(group -> group.services().stream())
            .filter(definition -> definition.name().equals(service));
    return node.definition(service).or(definitionsInSpec::findFirst).stream()
        .anyMatch(definition ->
            switch (definition.kind()) {
              case ServiceType.Supervised _, ServiceType.Systemd _ -> false;
              case ServiceType.InterfaceAddress _ -> !node.hasAddressLifetime(service);
              case ServiceType.Command _, ServiceType.Ocf _, ServiceType.External _ -> true;
            });
  }

  /**
   * Returns whether a running copy is outside its beacon's control. That is the case if something
   * other than Handoff started it, if a spec dropped it while it was unmanaged, or if it is part of
   * an excused overlap and {@code on-fail: block} now keeps it running.
   */
  private static boolean isOutsideBeaconControl(
      ClusterSpec spec, GroundTruth truth, ServiceCopy copy, long nowNanos) {
    String service = copy.service();
    NodeGroundTruth node = truth.node(copy.node());
    boolean blocked =
        spec.groupOf(node.definition(service).map(Service::name).orElse(service))
            .filter(group -> node.isBlocked(group, nowNanos))
            .isPresent();
    return node.isStartedFromOutside(service)
        || node.wasDroppedFromPlan(service)
        || (blocked && node.hasRunOnTwoNodesWithExcuse(service));
  }
}
