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
 * Detects beats that were sent before a reboot but stored after the first beat of the next boot.
 * The store keeps the last write, and a slow network can reorder calls. The machine would then seem
 * to return to its previous boot, with all that ran in it, and to reboot again at its next beat. An
 * ended boot never returns, so such a beat counts as malformed: it has replaced the newest beat,
 * and proves nothing about the node.
 *
 * <p>The order of the stored beats shows which boot is later, and each boot {@linkplain
 * Beat#withPreviousBoot names the one before it}. If the disk has lost that name, and the first
 * beat of a very short boot arrives after those of the next, the live boot seems to have ended. It
 * is recognised because it {@linkplain #isBootStillRunning keeps beating}.
 */
final class StaleBeats {

  private StaleBeats() {}

  /** Returns the readings, with each beat of an ended boot marked as malformed. */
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
    // A new record has never seen the ended boot. But a boot that reports an
    // epoch has had orders, and only a later boot can have got the stored ones in its place.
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
   * Whether a boot that seemed to have ended still sends beats. Two beats that were both on their
   * way at the reboot must not pass for that, so they must be further apart than a call can take.
   *
   * @param firstReading the reading of a whole timeout ago
   */
  static boolean isBootStillRunning(
      NodeReading.Malformed firstReading, Beat staleBeat, Duration timeout) {
    return firstReading.beatOfEndedBoot() != null
        && firstReading.beatOfEndedBoot().boot().equals(staleBeat.boot())
        && staleBeat.uptime().minus(firstReading.beatOfEndedBoot().uptime()).compareTo(timeout) >= 0
        && !staleBeat.leaving();
  }
}
