package dev.handoff.dispatch;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.events.ClusterEvent.OwnerChanged;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of one cluster in one invocation.
 *
 * @param evaluations completed evaluations that the schedule or a beat triggered
 * @param conflicts how often another writer changed the record first
 * @param unreachableNodes nodes whose beats have stopped, as the evaluation left the record
 * @param moves handovers that were completed
 */
public record ClusterMetrics(
    String cluster, int evaluations, int conflicts, int unreachableNodes, List<Move> moves) {

  public ClusterMetrics {
    moves = List.copyOf(moves);
  }

  /**
   * A completed handover.
   *
   * @param detectionTime from the failure to the decision, as far as it can be known; null: nothing
   *     had failed
   * @param moveTime from the decision until the cloud showed every address at the new owner
   */
  public record Move(@Nullable Duration detectionTime, Duration moveTime) {}

  static ClusterMetrics ofConflict(String cluster) {
    return new ClusterMetrics(cluster, 0, 1, 0, List.of());
  }

  static ClusterMetrics ofMove(String cluster, OwnerChanged changed) {
    Duration detect = changed.cause().isFailure() ? changed.detect() : null;
    return new ClusterMetrics(cluster, 0, 0, 0, List.of(new Move(detect, changed.move())));
  }

  /** An evaluation that did not complete has no metrics. */
  static ClusterMetrics ofEvaluation(String cluster, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Evaluated evaluated ->
          new ClusterMetrics(cluster, 1, 0, countUnreachableNodes(evaluated.record()), List.of());
      case Outcome.Destroyed _ -> new ClusterMetrics(cluster, 1, 0, 0, List.of());
      case Outcome.NoCluster _,
          Outcome.RecordMissing _,
          Outcome.Overtaken _,
          Outcome.TooLarge _,
          Outcome.Unavailable _ ->
          new ClusterMetrics(cluster, 0, 0, 0, List.of());
    };
  }

  private static int countUnreachableNodes(ClusterRecord record) {
    return Math.toIntExact(
        record.nodes().values().stream()
            .filter(node -> node.presence() == Presence.UNREACHABLE)
            .count());
  }

  /** Returns the sum of both. At most one of them may come from an evaluation. */
  ClusterMetrics plus(ClusterMetrics other) {
    return new ClusterMetrics(
        cluster,
        evaluations + other.evaluations,
        conflicts + other.conflicts,
        unreachableNodes + other.unreachableNodes,
        Stream.concat(moves.stream(), other.moves.stream()).toList());
  }

  /** Whether there is nothing to report. */
  boolean isEmpty() {
    return evaluations == 0 && conflicts == 0 && unreachableNodes == 0 && moves.isEmpty();
  }
}
