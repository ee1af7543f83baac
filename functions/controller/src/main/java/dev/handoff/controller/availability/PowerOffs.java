package dev.handoff.controller.availability;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.PowerOff;
import dev.handoff.events.ClusterEvent.NodePoweredOff;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Journals each power-off once, in the commit that releases the node's groups. The record notes it
 * before the first call, so that the entry is written even if the calling function dies.
 *
 * <p>The cloud usually confirms a power-off first. If the groups stop waiting before that, for
 * example because the node has finished its stop after all, the entry says that it is unconfirmed.
 */
public final class PowerOffs {

  /** How long after a call its answer can still reach an evaluation, or its effect the node. */
  private static final Duration MAX_TIME_IN_FLIGHT = Duration.ofMinutes(5);

  private final Snapshot snapshot;
  private final ClusterRecord record;
  private final ClusterLiveness liveness;

  private PowerOffs(Snapshot snapshot, ClusterRecord record, ClusterLiveness liveness) {
    this.snapshot = snapshot;
    this.record = record;
    this.liveness = liveness;
  }

  /** Returns the decided record with the results of this evaluation's power-off calls. */
  public static ClusterRecord update(
      Snapshot snapshot, ClusterRecord decided, ClusterLiveness liveness) {
    return decided.isDestroyed() ? decided : new PowerOffs(snapshot, decided, liveness).update();
  }

  /** Returns the decided record with a note of each power-off whose first call is now due. */
  public static ClusterRecord noteBeforeCalls(
      Snapshot snapshot, ClusterRecord decided, Decision decision) {
    var powerOffs = new PowerOffs(snapshot, decided, decision.liveness());
    Map<String, PowerOff> calls = new TreeMap<>(decided.alerting().powerOffs());
    for (String node : decision.nodesToPowerOff()) {
      PowerOff known = calls.get(node);
      if (known == null || known.isDoneWith(decided.node(node))) {
        powerOffs.describeCall(decided, node).ifPresent(call -> calls.put(node, call));
      }
    }
    return decided.withAlerting(decided.alerting().withPowerOffs(calls));
  }

  private ClusterRecord update() {
    Map<String, PowerOff> calls = new TreeMap<>(record.alerting().powerOffs());
    snapshot.fenceResults().forEach((node, result) -> applyResult(node, result, calls));
    ClusterRecord next = record;
    for (Map.Entry<String, PowerOff> each : calls.entrySet()) {
      PowerOff call = each.getValue();
      if (!call.journaled() && !(call.event().unconfirmed() && isAwaited(each.getKey(), call))) {
        next = next.withEvent(snapshot.now(), call.event());
        each.setValue(call.withEntry(record.node(each.getKey()), snapshot.now()));
      }
    }
    calls.entrySet().removeIf(each -> isOutdated(each.getKey(), each.getValue()));
    return next.withAlerting(next.alerting().withPowerOffs(calls));
  }

  private void applyResult(String node, Fenced result, Map<String, PowerOff> calls) {
    ClusterRecord stored = snapshot.record();
    PowerOff voided = snapshot.voidPowerOffs().get(node);
    if (voided != null && !voided.journaled()) {
      calls.remove(node, voided);
      return;
    }
    PowerOff known = calls.get(node);
    // An evaluation keeps "off" until it commits, so that answer may be older than the node's boot.
    boolean isNewCall =
        known == null
            || (known.isDoneWith(stored.node(node))
                && (result instanceof Fenced.NotYet || stored.awaitsReleaseBy(node)));
    Optional<PowerOff> call = isNewCall ? describeCall(stored, node) : Optional.ofNullable(known);
    switch (result) {
      case Fenced.Off _ -> call.ifPresent(it -> calls.put(node, it.withConfirmation()));
      case Fenced.NotYet _ -> call.ifPresent(it -> calls.put(node, it));
      case Fenced.Refused _ -> {}
    }
  }

  /** Returns an unconfirmed call with the reason that the record and the heartbeat give for it. */
  private Optional<PowerOff> describeCall(ClusterRecord basis, String node) {
    Optional<NodeSpec> machine = basis.spec().node(node);
    LastBeat last = basis.node(node).lastBeat();
    // Prefer a group that the node has yet to release. Another evaluation may have released them.
    return basis.spec().groups().stream()
        .max(
            Comparator.comparing(
                    (GroupSpec it) -> basis.group(it.name()).otherHolders().contains(node))
                .thenComparing(it -> hasFailedToStop(node, it))
                .thenComparing(basis.spec()::needsFencing))
        .map(group ->
            new NodePoweredOff(
                node,
                machine.map(NodeSpec::instance).orElse(null),
                group.name(),
                describeReason(node, group),
                machine.map(NodeSpec::isPoolMember).orElse(!basis.spec().pools().isEmpty()),
                true))
        .map(
            event -> new PowerOff(event, snapshot.now(), last == null ? null : last.boot(), false));
  }

  private String describeReason(String node, GroupSpec group) {
    if (hasFailedToStop(node, group)) {
      return "it could not stop " + group.name();
    }
    return switch (liveness.verdictOf(node)) {
      case LivenessVerdict.Unreachable _ ->
          "it was unreachable, and might still have been running " + group.name();
      case LivenessVerdict.ShutDown _ ->
          "its beacon had shut down without stopping " + group.name();
      case null, default -> "it had not confirmed in time that it had stopped " + group.name();
    };
  }

  private boolean hasFailedToStop(String node, GroupSpec group) {
    return liveness
        .heartbeatOf(node)
        .flatMap(beat -> beat.group(group.name()))
        .filter(report -> report.progress() == Progress.STOP_FAILED)
        .isPresent();
  }

  /** Returns whether a group still waits for the node, so that the call will be repeated. */
  private boolean isAwaited(String node, PowerOff call) {
    return record.awaitsReleaseBy(node)
        && call.isAboutLastBootOf(record.node(node))
        && record.spec().fence() != Fencing.NONE
        && record.deletion() == null
        && record.hold() == null
        && !record.maintenance();
  }

  /** Returns whether the node has left the cluster, or sends heartbeats long after the call. */
  private boolean isOutdated(String node, PowerOff call) {
    return call.journaled()
        && snapshot.now().isAfter(call.at().plus(MAX_TIME_IN_FLIGHT))
        && (record.spec().node(node).isEmpty()
            || liveness
                .heartbeatOf(node)
                .filter(beat -> !snapshot.record().node(node).hasSeen(beat))
                .isPresent());
  }
}
