package dev.handoff.controller.switchover;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.SwitchoverGate;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Updates each node's {@link TakeoverReadiness}: how long it has been ready, and which moves to it
 * failed.
 */
public final class TakeoverReadinessUpdate {

  private TakeoverReadinessUpdate() {}

  /**
   * Returns the record in which the time since when each node has been ready to take over is
   * updated from the latest heartbeats.
   *
   * @param storedRecord the record before these heartbeats were applied
   */
  public static ClusterRecord updateReadySince(
      ClusterRecord storedRecord, ClusterRecord record, ClusterLiveness liveness, Instant now) {
    Map<String, NodeRecord> nodes = new TreeMap<>(record.nodes());
    nodes.replaceAll((name, node) -> {
      LivenessVerdict verdict = liveness.verdictOf(name);
      if (verdict == null || verdict instanceof LivenessVerdict.Unreadable) {
        return node;
      }
      Beat beat = verdict.heartbeatIfReachable().orElse(null);
      // Restart the failback delay whenever a recorded probe value changes, so that a flapping
      // probe does not cause a failback each time it recovers.
      boolean probesAreSteady = node.probes().equals(storedRecord.node(name).probes());
      Map<String, TakeoverReadiness> readinessByGroup = new TreeMap<>();
      for (GroupSpec group : record.spec().groups()) {
        TakeoverReadiness before = node.readiness(group.name());
        Instant since =
            probesAreSteady ? Objects.requireNonNullElse(before.readySince(), now) : now;
        boolean ready =
            beat != null && SwitchoverGate.isReady(new Eligibility(record, group, beat));
        // Cap the stored time at now, because a controller with a wrong clock may have written a
        // future time.
        readinessByGroup.put(
            group.name(),
            before.withReadySince(ready ? Collections.min(List.of(since, now)) : null));
      }
      return node.withReadinessByGroup(readinessByGroup);
    });
    return record.withNodes(nodes);
  }

  /**
   * Returns the record updated for a handover event. A failed start is recorded as a failed
   * takeover of that node, and a successful takeover clears the failure. A failed start or a
   * refused address move also cancels manual moves to the node.
   *
   * @param before the group's assignment before the step that caused the event
   */
  public static ClusterRecord applyHandoverEvent(
      ClusterEvent event, GroupSpec group, Assignment before, ClusterRecord record, Instant now) {
    String name = group.name();
    return switch (event) {
      case ClusterEvent.HandoverBegun(_, _, _, _, Cause.StartFailed failed) ->
          recordFailedTakeover(record, name, failed.node(), failed, now);
      case ClusterEvent.HandoverBegun(_, _, _, _, Cause.ServiceFailed failed)
          when isFailedStart(failed, group, before) ->
          recordFailedTakeover(record, name, failed.node(), failed, now);
      case ClusterEvent.AddressMoveRefused(_, _, String to, _) when to != null ->
          FailedSwitchovers.cancelManualMovesTo(record, name, to);
      case ClusterEvent.OwnerChanged served ->
          record.withReadiness(
              served.to(),
              name,
              readiness -> readiness.withFailedTakeover(null).withAwaitsCleanup(false));
      default -> record;
    };
  }

  /**
   * Returns whether an exclusive service has failed to start. A {@code runs: everywhere} service is
   * ignored: moves to the node need not be delayed, because the node shows its recovery by running
   * that service as a backup.
   */
  private static boolean isFailedStart(
      Cause.ServiceFailed failed, GroupSpec group, Assignment before) {
    return (failed.failCount() >= ResourceReport.FATAL || before.phase() instanceof Phase.Starting)
        && group.exclusiveServices().stream().anyMatch(s -> s.name().equals(failed.resource()));
  }

  private static ClusterRecord recordFailedTakeover(
      ClusterRecord record, String group, String node, Cause cause, Instant now) {
    TakeoverReadiness.FailedTakeover before = record.node(node).readiness(group).failedTakeover();
    var failedTakeover =
        new TakeoverReadiness.FailedTakeover(
            now, cause.describe(), before != null && before.inSwitchover());
    return FailedSwitchovers.cancelManualMovesTo(
        record.withReadiness(
            node, group, readiness -> readiness.withFailedTakeover(failedTakeover)),
        group,
        node);
  }
}
