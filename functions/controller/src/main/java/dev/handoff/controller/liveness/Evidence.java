package dev.handoff.controller.liveness;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The input for deciding which nodes are alive. A beat from a boot that is known to have ended is
 * no evidence: see {@link StaleBeats}.
 *
 * @param readings of every node of the spec, by name
 * @param firstLook this evaluation's earlier readings, if any, by node
 * @param sinceFirstLook how long ago that was, by the evaluation's own monotonic clock
 * @param now the controller's wall clock
 */
public record Evidence(
    ClusterRecord record,
    Map<String, NodeReading> readings,
    Map<String, NodeReading> firstLook,
    Duration sinceFirstLook,
    Instant now) {

  public Evidence {
    readings = StaleBeats.asMalformed(record, readings);
    firstLook = StaleBeats.asMalformed(record, firstLook);
  }

  @Nullable Beat beat(String node) {
    return readings.get(node) instanceof NodeReading.Heard heard ? heard.beat() : null;
  }
}
