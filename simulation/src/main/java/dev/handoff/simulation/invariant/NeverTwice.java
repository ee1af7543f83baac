package dev.handoff.simulation.invariant;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Guarantee 4, checked against what really runs on the machines. A second instance needs an {@link
 * Excuse} when it starts, and at every moment until one of the two has stopped.
 */
final class NeverTwice implements Invariant {

  /** The time that a machine which runs again needs to send a signal. */
  private static final Duration SIGNAL_TIME = Duration.ofMillis(100);

  /** The beacon gives up on a kill after 2 s, and repeats the stop 5 s later. */
  private static final Duration STOP_RETRY = Duration.ofSeconds(7);

  /** A service that runs on two nodes. */
  private record Overlap(String service, String first, String second) {

    String describe() {
      return "%s runs on %s and on %s".formatted(service, first, second);
    }
  }

  /** The overlaps whose excuse will end. */
  private final Set<Overlap> overlaps = new LinkedHashSet<>();

  @Override
  public String name() {
    return "never-twice";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    ClusterRecord record = truth.record();
    if (record == null || !promisesToStop(truth.spec()) || !promisesToStop(record.spec())) {
      overlaps.clear();
      return;
    }
    if (!overlaps.isEmpty()) {
      overlaps.removeIf(overlap -> !isStillExcused(overlap, record, truth, violations));
    }
    if (fact instanceof Fact.ServiceChanged changed
        && changed.running()
        && isExclusive(truth.spec(), changed.service())) {
      for (NodeSpec other : truth.spec().nodes()) {
        if (!other.name().equals(changed.node())
            && truth.node(other.name()).runs(changed.service())) {
          began(
              new Overlap(changed.service(), other.name(), changed.node()),
              record,
              truth,
              violations);
        }
      }
    }
  }

  private void began(
      Overlap overlap, ClusterRecord record, GroundTruth truth, Violations violations) {
    String service = overlap.service();
    NodeGroundTruth first = truth.node(overlap.first());
    NodeGroundTruth second = truth.node(overlap.second());
    long nowNanos = violations.nowNanos();
    if (second.isStartedFromOutside(service)
        || isUnmanaged(record, overlap.first(), first, service)) {
      violations.excuse(Excuse.UNMANAGED);
      return;
    }
    Excuse excuse = whyNotStopped(record.spec(), first, service, nowNanos);
    if (excuse == null && hasLateClock(record.spec(), second, nowNanos)) {
      excuse = Excuse.PAUSED_MACHINE; // It obeys an order from before its pause.
    }
    if (excuse != null) {
      overlaps.add(overlap);
    } else if (first.isForgotten() || second.isForgotten()) {
      excuse = Excuse.LOST_TRACK;
    } else {
      violations.report(overlap.describe());
      return;
    }
    violations.excuse(excuse);
    first.doubled(service);
    second.doubled(service);
  }

  /** Reports an overlap that has outlasted its excuse. Returns whether it must be checked again. */
  private static boolean isStillExcused(
      Overlap overlap, ClusterRecord record, GroundTruth truth, Violations violations) {
    String service = overlap.service();
    List<String> nodes = List.of(overlap.first(), overlap.second());
    if (!nodes.stream().allMatch(name -> truth.node(name).runs(service))) {
      return false;
    }
    for (String name : nodes) {
      NodeGroundTruth node = truth.node(name);
      if (node.isForgotten()) {
        violations.excuse(Excuse.LOST_TRACK);
        return false;
      }
      if (node.isUnmanaged(service) || isUnmanaged(record, name, node, service)) {
        violations.excuse(Excuse.UNMANAGED);
        return false;
      }
      if (whyNotStopped(record.spec(), node, service, violations.nowNanos()) != null) {
        return true;
      }
    }
    violations.report(overlap.describe() + ", although the reason for that has ended");
    return false;
  }

  /** Returns what keeps a node from stopping a service; null: nothing. Fencing covers all of it. */
  private static @Nullable Excuse whyNotStopped(
      ClusterSpec spec, NodeGroundTruth node, String service, long nowNanos) {
    if (spec.fence() != Fencing.NONE) {
      return null;
    }
    if (node.machinePaused().heldSince(nowNanos - SIGNAL_TIME.toNanos())
        || hasLateClock(spec, node, nowNanos)) {
      return Excuse.PAUSED_MACHINE;
    }
    if (node.isUnkillable(service)) {
      return Excuse.UNKILLABLE;
    }
    if (!needsItsBeacon(spec, node, service)) {
      return null;
    }
    // Such a service is stopped in its turn, so one that cannot be killed delays it.
    Duration timeout = spec.beat().timeout();
    if (node.anythingUnkillable().heldSince(nowNanos - timeout.plus(STOP_RETRY).toNanos())) {
      return Excuse.UNKILLABLE;
    }
    return node.beaconUnable().heldSince(nowNanos - timeout.toNanos()) ? Excuse.STOP_SCRIPT : null;
  }

  /** Whether the node's clock has missed a pause, so that its lease may still seem valid. */
  private static boolean hasLateClock(ClusterSpec spec, NodeGroundTruth node, long nowNanos) {
    return spec.fence() == Fencing.NONE
        && node.clockStopped().heldSince(nowNanos - spec.beat().timeout().toNanos());
  }

  /** Whether neither a signal nor the kernel can end the service. */
  private static boolean needsItsBeacon(ClusterSpec spec, NodeGroundTruth node, String service) {
    return spec.groupOf(service).stream()
        .flatMap(group -> group.services().stream())
        .filter(s -> s.name().equals(service))
        .anyMatch(s ->
            switch (s.kind()) {
              case Kind.Supervised _, Kind.Systemd _ -> false;
              case Kind.InterfaceAddress _ -> !node.isExpiring(service);
              case Kind.Command _, Kind.Ocf _, Kind.External _ -> true;
            });
  }

  /**
   * Whether a running service is not under the control of its beacon: somebody else started it, the
   * spec dropped it while it was unmanaged, or {@code on-fail: block} keeps an instance that
   * another exception has excused.
   */
  private static boolean isUnmanaged(
      ClusterRecord record, String name, NodeGroundTruth node, String service) {
    boolean blocked =
        record.spec().groupOf(service).stream()
            .flatMap(group -> group.services().stream())
            .filter(s -> s.monitors().stream().anyMatch(m -> m.onFail() == OnFail.BLOCK))
            .anyMatch(s -> record.node(name).failures(s.name()).count() > 0);
    return node.isStartedFromOutside(service)
        || node.isDisowned(service)
        || (blocked && node.isDoubled(service));
  }

  private static boolean promisesToStop(ClusterSpec spec) {
    return spec.isolation().action() != Isolation.Action.IGNORE;
  }

  private static boolean isExclusive(ClusterSpec spec, String service) {
    return spec.groups().stream()
        .map(GroupSpec::exclusiveServices)
        .flatMap(List::stream)
        .map(Service::name)
        .anyMatch(service::equals);
  }
}
