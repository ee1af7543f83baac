package dev.handoff.controller.liveness;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects heartbeats that were sent before a reboot, but stored after the first heartbeat of the
 * next boot. This can happen because the store keeps the last write, and a slow network can reorder
 * calls. The node would then seem to return to its previous boot, with the services that ran then,
 * and to reboot again at its next heartbeat. A stale heartbeat is therefore treated as malformed:
 * it has overwritten the newest heartbeat, and proves nothing about the node.
 *
 * <p>The controller learns which boot is later from the order in which heartbeats are stored, and
 * because each boot {@linkplain Beat#withPreviousBoot reports the id of the previous boot}. If the
 * node's disk has lost that id, and the first heartbeat of a very short boot arrives late, the
 * current boot wrongly appears to have ended. The controller corrects this mistake when that boot
 * {@linkplain #isBootStillRunning keeps sending heartbeats}.
 */
final class StaleBeats {

  private StaleBeats() {}

  /** Returns the readings, with each heartbeat from an ended boot marked as malformed. */
  static Map<String, NodeReading> markAsMalformed(
      ClusterRecord record, Map<String, NodeReading> readings) {
    Map<String, NodeReading> marked = null;
    for (Map.Entry<String, NodeReading> reading : readings.entrySet()) {
      String node = reading.getKey();
      if (reading.getValue() instanceof NodeReading.Heard heard
          && isFromEndedBoot(record.node(node), heard)) {
        marked = marked == null ? new TreeMap<>(readings) : marked;
        marked.put(node, toMalformedReading(heard));
      }
    }
    return marked == null ? readings : marked;
  }

  private static boolean isFromEndedBoot(NodeRecord nodeRecord, NodeReading.Heard heard) {
    String boot = heard.beat().boot();
    // A new cluster record has no list of ended boots, so also check the stored orders. A heartbeat
    // with an epoch above zero shows that its boot once received orders. If the orders are now
    // addressed to a different boot, the node has rebooted since that heartbeat.
    LastBeat last = nodeRecord.lastBeat();
    Orders orders = heard.orders();
    return nodeRecord.endedBoots().contains(boot)
        || (last != null
            && !last.boot().equals(boot)
            && orders != null
            && orders.boot().equals(last.boot())
            && heard.beat().groups().stream().anyMatch(group -> group.epoch() > 0));
  }

  private static NodeReading toMalformedReading(NodeReading.Heard heard) {
    Beat beat = heard.beat();
    return new NodeReading.Malformed(
        "late " + beat.boot() + " " + beat.sequence(),
        "its newest heartbeat is stale: it is from boot " + beat.boot() + ", which has ended",
        heard.orders(),
        beat);
  }

  /**
   * Returns whether a boot that seemed to have ended is still sending heartbeats. The two
   * heartbeats must have been sent at least a timeout apart, which is longer than a call to the
   * store can take. Otherwise both could merely have been in flight during the reboot.
   *
   * @param firstReading the node's reading from a whole timeout ago
   */
  static boolean isBootStillRunning(
      NodeReading.Malformed firstReading, Beat staleBeat, Duration timeout) {
    return firstReading.beatOfEndedBoot() != null
        && firstReading.beatOfEndedBoot().boot().equals(staleBeat.boot())
        && staleBeat.uptime().minus(firstReading.beatOfEndedBoot().uptime()).compareTo(timeout) >= 0
        && !staleBeat.leaving();
  }
}
