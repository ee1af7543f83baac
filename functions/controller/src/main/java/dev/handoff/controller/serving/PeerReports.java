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

/** What the other nodes know about a node through the peer link. */
record PeerReports(ClusterRecord record, Map<String, NodeReading> readings, Instant now) {

  /** Returns a peer whose recent beat says that the node is alive but cannot reach the store. */
  Optional<String> findFailsafeWitness(String node) {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(peer ->
            readings.get(peer) instanceof NodeReading.Heard(Beat beat, _)
                && !beat.leaving()
                && beat.link() != null
                && beat.link().state(node) == LinkReport.State.FAILSAFE
                && !BeatAge.of(beat, record.node(peer), record.beatTimingOf(peer), now).overdue())
        .findFirst();
  }

  /**
   * Whether the node is lost, and no promise of a peer can postpone its self-fencing any longer.
   */
  boolean isUnreachableWithoutLease(String node) {
    Evidence evidence = new Evidence(record, readings, Map.of(), Duration.ZERO, now);
    return Liveness.judge(evidence).verdictOf(node)
            instanceof LivenessVerdict.Unreachable unreachable
        && !unreachable.mayStillHoldLease();
  }
}
