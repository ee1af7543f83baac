package dev.handoff.controller.liveness;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects beats with an epoch that the controller cannot have issued. After a restore a node knows
 * a later epoch than the record, and the record continues from there. So one false beat could use
 * up all epochs, and no handover could ever begin again.
 */
final class ImpossibleEpochs {

  /** More handovers than any backup has missed. Using up a {@code long} takes 10^13 such steps. */
  static final long MAX_LEAD = 1_000_000;

  private ImpossibleEpochs() {}

  /** Returns the readings, with each beat that has such an epoch marked as malformed. */
  static Map<String, NodeReading> asMalformed(
      ClusterRecord record, Map<String, NodeReading> readings) {
    Map<String, NodeReading> checked = readings;
    for (Map.Entry<String, NodeReading> reading : readings.entrySet()) {
      if (reading.getValue() instanceof NodeReading.Heard(Beat beat, Orders orders)) {
        for (GroupReport report : beat.groups()) {
          if (report.epoch() < 0
              || report.epoch() - MAX_LEAD > issued(record, orders, report.group())) {
            checked = new TreeMap<>(checked);
            checked.put(
                reading.getKey(),
                new NodeReading.Malformed(
                    "epoch " + beat.boot() + " " + beat.sequence(),
                    "its beat reports epoch " + report.epoch() + ", which was never issued",
                    orders));
            break;
          }
        }
      }
    }
    return checked;
  }

  /** Returns the highest epoch of a group that the controller itself has written. */
  private static long issued(ClusterRecord record, @Nullable Orders orders, String group) {
    long ordered = orders == null ? 0 : orders.of(group).map(Order::epoch).orElse(0L);
    return Math.max(record.group(group).epoch(), ordered);
  }
}
