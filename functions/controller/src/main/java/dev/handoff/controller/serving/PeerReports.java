package dev.handoff.controller.serving;

import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Answers questions about a node by using the other nodes' heartbeats and their link reports. */
record PeerReports(ClusterRecord record, Map<String, NodeReading> readings, Instant now) {

  /**
   * Returns a peer whose recent heartbeat reports that the node is alive but cannot reach the
   * store, or empty if there is no such peer.
   */
  Optional<String> findFailsafeWitness(String node) {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(peer ->
            readings.get(peer) instanceof NodeReading.Heard(Beat beat, _)
                && beat.link() != null
                && beat.link().state(node) == LinkReport.State.FAILSAFE
                && isRecent(peer, beat))
        .findFirst();
  }

  /** Returns whether any node that is not shutting down has sent a heartbeat recently. */
  boolean hasAnyRecentHeartbeat() {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .anyMatch(node ->
            readings.get(node) instanceof NodeReading.Heard(Beat beat, _) && isRecent(node, beat));
  }

  private boolean isRecent(String node, Beat beat) {
    return !beat.leaving()
        && !BeatAge.of(beat, record.node(node), record.beatTimingOf(node), now).overdue();
  }

  /**
   * Returns whether the node is unreachable and its lease has certainly ended, so that no peer can
   * still be postponing the node's self-fencing.
   */
  boolean isUnreachableWithoutLease(String node) {
    Evidence evidence = new Evidence(record, readings, Map.of(), Duration.ZERO, now);
    return Liveness.judge(evidence).verdictOf(node)
            instanceof LivenessVerdict.Unreachable unreachable
        && !unreachable.mayStillHoldLease();
  }
}
