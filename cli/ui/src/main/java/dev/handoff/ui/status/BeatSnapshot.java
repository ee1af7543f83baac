package dev.handoff.ui.status;

import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The newest beat of each node, and markers that show other changes. It needs no address lookup in
 * the cloud, so it is cheap to poll.
 *
 * @param at the controller's clock
 * @param revision changes whenever {@link ClusterView} may have changed, except for address
 *     locations
 * @param newestEntry number of the newest journal entry; zero before the first
 * @param beat beat interval and timeout
 * @param nodes in spec order
 */
public record BeatSnapshot(
    String cluster,
    Instant at,
    String revision,
    long newestEntry,
    BeatSpec beat,
    List<NodeBeat> nodes) {

  public BeatSnapshot {
    nodes = List.copyOf(nodes);
  }

  /**
   * The newest beat of one node.
   *
   * @param presence never-seen, online, unreachable or shut-down, as the controller has recorded it
   * @param boot of the machine; null: no beat is there
   * @param sequence grows with every beat of a boot; zero: no beat is there
   * @param uptime the machine's monotonic clock when it was made; zero: no beat is there
   * @param urgent sent at once because something changed
   * @param quietDelay how much later than usual the next beat may come, because the link is healthy
   * @param noted when the controller first saw this beat; null: it has not stored that
   */
  public record NodeBeat(
      String node,
      NodeState presence,
      @Nullable String boot,
      long sequence,
      Duration uptime,
      boolean urgent,
      Duration quietDelay,
      @Nullable Instant noted) {}

  /**
   * Takes a snapshot.
   *
   * @param readings of each node, by name
   * @param now the controller's clock
   */
  public static BeatSnapshot of(
      Reading.Found found, Map<String, NodeReading> readings, Instant now) {
    ClusterRecord record = found.record();
    return new BeatSnapshot(
        record.spec().cluster(),
        now,
        found.version()
            + "-"
            + Integer.toHexString(
                31 * hashNodeReports(record, readings)
                    + hashTimeDependentState(record, readings, now)),
        record.alerting().nextEntry() - 1,
        record.spec().beat(),
        record.spec().nodes().stream()
            .map(node -> buildNodeBeat(node, record, readings.get(node.name())))
            .toList());
  }

  private static NodeBeat buildNodeBeat(
      NodeSpec node, ClusterRecord record, @Nullable NodeReading reading) {
    NodeState presence = NodeState.of(record.node(node.name()).presence());
    return reading instanceof NodeReading.Heard(Beat beat, _)
        ? new NodeBeat(
            node.name(),
            presence,
            beat.boot(),
            beat.sequence(),
            beat.uptime(),
            beat.urgent(),
            beat.quietDelay(record.spec().beat()),
            firstSeenByControllerAt(record.node(node.name()), beat))
        : new NodeBeat(node.name(), presence, null, 0, Duration.ZERO, false, Duration.ZERO, null);
  }

  private static @Nullable Instant firstSeenByControllerAt(NodeRecord node, Beat beat) {
    LastBeat last = node.lastBeat();
    return last != null && node.hasSeen(beat) ? last.since() : null;
  }

  /** Hashes the state that changes as beats age. */
  private static int hashTimeDependentState(
      ClusterRecord record, Map<String, NodeReading> readings, Instant now) {
    Serving serving = new Serving(record, readings, Map.of(), now);
    return Objects.hash(
        serving.statusByGroup().values().stream().map(status -> status.state().name()).toList(),
        record.spec().nodes().stream()
            .map(node -> serving.isHeartbeatOverdue(node.name()))
            .toList());
  }

  /** Hashes the nodes' reports, except for liveness. */
  private static int hashNodeReports(ClusterRecord record, Map<String, NodeReading> readings) {
    int hash = 1;
    for (NodeSpec node : record.spec().nodes()) {
      int nodeHash =
          readings.get(node.name()) instanceof NodeReading.Heard(Beat beat, _)
              ? Objects.hash(
                  beat.boot(),
                  beat.leaving(),
                  beat.groups(),
                  beat.resources(),
                  beat.beacon(),
                  beat.attributes(),
                  beat.outside(),
                  beat.link())
              : 0;
      hash = 31 * hash + nodeHash;
    }
    return hash;
  }
}
