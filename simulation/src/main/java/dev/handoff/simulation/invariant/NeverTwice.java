package dev.handoff.simulation.invariant;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Guarantee 4, checked against what really runs on the machines. It has two exceptions: a node that
 * was {@linkplain #wasUnresponsive unresponsive}, and a service that is {@linkplain #isUnmanaged
 * unmanaged}.
 */
final class NeverTwice implements Invariant {

  @Override
  public String name() {
    return "never-twice";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    ClusterRecord record = truth.record();
    if (!(fact instanceof Fact.ServiceChanged changed) || !changed.running() || record == null) {
      return;
    }
    ClusterSpec spec = truth.spec();
    boolean isolates = promisesToStop(spec) && promisesToStop(record.spec());
    if (!isolates || !isExclusive(spec, changed.service())) {
      return;
    }
    List<String> others =
        spec.nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> !node.equals(changed.node()))
            .filter(node -> truth.node(node).runs(changed.service()))
            .toList();
    NodeGroundTruth starter = truth.node(changed.node());
    if (starter.isStartedFromOutside(changed.service())) {
      return; // The guarantee is about the starts that Handoff makes.
    }
    for (String name : others) {
      NodeGroundTruth other = truth.node(name);
      if (Stream.of(starter, other)
          .anyMatch(node -> wasUnresponsive(spec, node, violations.nowNanos()))) {
        starter.doubled(changed.service());
        other.doubled(changed.service());
      } else if (!isUnmanaged(record, name, other, changed.service())) {
        violations.report(
            "%s runs on %s and on %s".formatted(changed.service(), name, changed.node()));
      }
    }
  }

  /**
   * Whether a node recently could not follow the controller. Fencing covers a node that was paused,
   * had no beacon or no plan, or could not kill a service, but not one that the store has lost
   * track of.
   */
  private static boolean wasUnresponsive(ClusterSpec spec, NodeGroundTruth node, long nowNanos) {
    Duration catchUp = spec.beat().timeout().multipliedBy(2).plus(stopTime(spec)).plusMinutes(1);
    return node.isForgotten()
        || (spec.fence() == Fencing.NONE
            && node.wasUnresponsiveSince(nowNanos - catchUp.toNanos()));
  }

  /**
   * Whether a running service is not under the control of its beacon: somebody else started it, the
   * spec dropped it while it was unmanaged, or {@code on-fail: block} keeps an instance that the
   * first exception has excused.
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

  private static Duration stopTime(ClusterSpec spec) {
    return spec.groups().stream()
        .map(GroupSpec::stopTime)
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }
}
