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
 * The input for deciding which nodes are alive. A beat from a boot that is known to have ended is
 * no evidence ({@link StaleBeats}), and neither is an epoch that the record has not issued.
 *
 * @param record as it was read
 * @param readings of every node of the spec, by name
 * @param firstRead this evaluation's earlier readings, if any, by node
 * @param sinceFirstRead how long ago that was, by the evaluation's own monotonic clock
 * @param now the controller's wall clock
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

  /** Returns the readings without what cannot be true of this record's nodes. */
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
   * Returns the beat with zero in place of each epoch that this record has not issued. For example,
   * a node still follows the cluster's former record, and reports backup under epoch 7. That must
   * not pass for the acknowledgement of this record's epoch 2.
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

  /** Returns the same readings with another record. */
  public Evidence withRecord(ClusterRecord other) {
    return new Evidence(other, readings, firstRead, sinceFirstRead, now);
  }
}
