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
 * The newest heartbeat of each node, with a revision and a journal position that reveal other
 * changes to the cluster. A snapshot needs no address lookup in the cloud, so it is cheap to poll.
 *
 * @param at the time of the snapshot
 * @param revision a value that changes whenever {@link ClusterView} may have changed, except for
 *     address locations
 * @param newestEntry the number of the newest journal entry, or 0 if there are no entries yet
 * @param beat the heartbeat interval and timeout
 * @param nodes the nodes' heartbeats, in the order of the spec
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
   * The newest heartbeat of one node.
   *
   * @param presence the node's state as recorded by the controller: never seen, online, unreachable
   *     or shut down
   * @param boot the machine's boot ID, or null if there is no heartbeat
   * @param sequence the heartbeat's sequence number within the boot, or 0 if there is no heartbeat
   * @param uptime the machine's monotonic clock when the heartbeat was created, or zero if there is
   *     no heartbeat
   * @param urgent whether the heartbeat was sent immediately to report a change
   * @param quietDelay how much later than usual the next heartbeat may arrive, because nodes with a
   *     healthy peer link write fewer heartbeats
   * @param noted when the controller first saw this heartbeat, or null if it has not recorded that
   *     time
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
   * Builds a snapshot from the cluster's record and the nodes' heartbeats.
   *
   * @param readings the result of reading each node's heartbeat, by node name
   * @param now the current time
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

  /**
   * Hashes the state that can change merely because heartbeats get older: whether each group is
   * served, and whether each node is overdue.
   */
  private static int hashTimeDependentState(
      ClusterRecord record, Map<String, NodeReading> readings, Instant now) {
    Serving serving = new Serving(record, readings, Map.of(), now);
    return Objects.hash(
        serving.statusByGroup().values().stream().map(status -> status.state().name()).toList(),
        record.spec().nodes().stream()
            .map(node -> serving.isHeartbeatOverdue(node.name()))
            .toList());
  }

  /**
   * Hashes the state that the nodes report in their heartbeats. Fields that change with every
   * heartbeat, such as the sequence number, are excluded.
   */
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
