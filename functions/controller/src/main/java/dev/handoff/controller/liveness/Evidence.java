package dev.handoff.controller.liveness;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Orders;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The input for deciding which nodes are alive. The constructor discards two kinds of misleading
 * data: heartbeats from a boot that is known to have ended (see {@link StaleBeats}), and epochs
 * that this record has not issued.
 *
 * @param record the cluster record as it was read from the store
 * @param readings the latest reading of each node in the spec, by node name
 * @param firstRead this evaluation's earlier readings by node name, or an empty map if it has read
 *     the heartbeats only once
 * @param sinceFirstRead the time since the earlier readings, measured on the evaluation's monotonic
 *     clock
 * @param now the current time on the controller's wall clock
 */
public record Evidence(
    ClusterRecord record,
    Map<String, NodeReading> readings,
    Map<String, NodeReading> firstRead,
    Duration sinceFirstRead,
    Instant now) {

  public Evidence {
    readings = sanitizeReadings(record, readings);
    firstRead = sanitizeReadings(record, firstRead);
  }

  /**
   * Returns the readings with misleading data removed: a heartbeat from an ended boot is marked as
   * malformed, and an epoch that this record has not issued is replaced by zero.
   */
  public static Map<String, NodeReading> sanitizeReadings(
      ClusterRecord record, Map<String, NodeReading> readings) {
    Map<String, NodeReading> sanitized =
        new LinkedHashMap<>(StaleBeats.markAsMalformed(record, readings));
    sanitized.replaceAll((_, reading) ->
        reading instanceof NodeReading.Heard(Beat beat, Orders orders)
            ? new NodeReading.Heard(zeroUnissuedEpochs(record, beat), orders)
            : reading);
    return sanitized;
  }

  /**
   * Returns a copy of the heartbeat in which each epoch that this record has not issued is replaced
   * by zero. For example, a node may still follow the cluster's previous record, and report
   * "backup" under epoch 7. That report must not be mistaken for an acknowledgement of this
   * record's epoch 2.
   */
  private static Beat zeroUnissuedEpochs(ClusterRecord record, Beat beat) {
    List<GroupReport> reports =
        beat.groups().stream()
            .map(report ->
                record.isObeyedBy(beat) && report.epoch() <= record.group(report.group()).epoch()
                    ? report
                    : new GroupReport(report.group(), 0, report.progress()))
            .toList();
    return reports.equals(beat.groups()) ? beat : beat.toBuilder().groups(reports).build();
  }

  @Nullable Beat heartbeatOf(String node) {
    return readings.get(node) instanceof NodeReading.Heard heard ? heard.beat() : null;
  }

  /** Returns a copy that has the same readings and the given cluster record. */
  public Evidence withRecord(ClusterRecord other) {
    return new Evidence(other, readings, firstRead, sinceFirstRead, now);
  }
}
