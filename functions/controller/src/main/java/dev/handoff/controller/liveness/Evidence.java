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
 * no evidence ({@link StaleBeats}), and neither is one with an impossible epoch.
 *
 * @param record as it was read; the constructor adds what the readings show about the plans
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
    readings = credible(record, readings);
    firstRead = credible(record, firstRead);
    record = PlanEvidence.apply(ForgottenMembers.add(record, readings, now), readings);
  }

  /** Returns the readings, with each beat that cannot be true marked as malformed. */
  public static Map<String, NodeReading> credible(
      ClusterRecord record, Map<String, NodeReading> readings) {
    return ImpossibleEpochs.asMalformed(record, StaleBeats.asMalformed(record, readings));
  }

  @Nullable Beat beat(String node) {
    return readings.get(node) instanceof NodeReading.Heard heard ? heard.beat() : null;
  }
}
