package dev.handoff.controller.record;

import dev.handoff.events.Hold;
import dev.handoff.events.Schedule;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out from a record whether the controller has missed its scheduled runs. Each run stores the
 * newest heartbeat of every live node, so the record needs no time of its own for this.
 */
public final class EvaluationGap {

  private EvaluationGap() {}

  /** Returns the time of the last run if that is over two scheduled runs ago, or else empty. */
  public static Optional<Instant> findStart(ClusterRecord record, Instant now) {
    return findLastRun(record).filter(last -> now.isAfter(last.plus(Schedule.TWO_RUNS)));
  }

  /**
   * Returns when the controller last stored a heartbeat. The result is empty if no node is known to
   * send any, because the runs then leave no trace.
   */
  public static Optional<Instant> findLastRun(ClusterRecord record) {
    return record.nodes().values().stream()
        .filter(node -> node.presence() == NodeRecord.Presence.ONLINE)
        .filter(_ -> !(record.hold() instanceof Hold.AllUnreachable))
        .flatMap(node -> Stream.ofNullable(node.lastBeat()))
        .map(LastBeat::since)
        .max(Comparator.naturalOrder());
  }
}
