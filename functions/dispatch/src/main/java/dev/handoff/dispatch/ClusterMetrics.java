package dev.handoff.dispatch;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Page;
import dev.handoff.events.ClusterEvent.OwnerChanged;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of one cluster in one invocation of the controller.
 *
 * @param evaluations the number of completed evaluations that the schedule or a heartbeat triggered
 * @param conflicts how often a write failed because another writer had changed the cluster's record
 *     first
 * @param unreachableNodes the number of nodes whose heartbeats have stopped, at the end of the
 *     evaluation
 * @param pagedGroups the number of groups with an open {@code group-down} page. Only a scheduled
 *     run counts them
 * @param unprotectedGroups the number of groups that cannot fail over. Only a scheduled run counts
 *     them
 * @param moves the handovers that were completed
 */
public record ClusterMetrics(
    String cluster,
    int evaluations,
    int conflicts,
    int unreachableNodes,
    int pagedGroups,
    int unprotectedGroups,
    List<Move> moves) {

  public ClusterMetrics {
    moves = List.copyOf(moves);
  }

  /**
   * The timings of a completed handover.
   *
   * @param detectionTime the estimated time from the failure to the decision, or null if no failure
   *     caused the handover
   * @param moveTime the time from the decision until the cloud showed every address at the new
   *     owner
   */
  public record Move(@Nullable Duration detectionTime, Duration moveTime) {}

  static ClusterMetrics ofConflict(String cluster) {
    return new ClusterMetrics(cluster, 0, 1, 0, 0, 0, List.of());
  }

  static ClusterMetrics ofMove(String cluster, OwnerChanged changed) {
    Duration detect = changed.cause().isFailure() ? changed.detect() : null;
    return new ClusterMetrics(cluster, 0, 0, 0, 0, 0, List.of(new Move(detect, changed.move())));
  }

  /**
   * Returns the metrics of one evaluation, which are all zero if the evaluation did not complete.
   */
  static ClusterMetrics ofEvaluation(String cluster, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Evaluated evaluated ->
          new ClusterMetrics(
              cluster, 1, 0, countUnreachableNodes(evaluated.record()), 0, 0, List.of());
      case Outcome.Destroyed _ -> new ClusterMetrics(cluster, 1, 0, 0, 0, 0, List.of());
      case Outcome.NoCluster _,
          Outcome.RecordMissing _,
          Outcome.Overtaken _,
          Outcome.TooLarge _,
          Outcome.Unavailable _ ->
          new ClusterMetrics(cluster, 0, 0, 0, 0, 0, List.of());
    };
  }

  /** Returns the gauges of a cluster's groups after a scheduled evaluation. */
  static ClusterMetrics ofGroups(String cluster, Outcome.Evaluated evaluated) {
    ClusterRecord record = evaluated.record();
    long paged =
        record.spec().groups().stream()
            .filter(group -> Page.find(record, WarningKind.GROUP_DOWN, group.name()).isPresent())
            .count();
    long unprotected = EvaluationSummary.countUnprotectedGroups(evaluated);
    return new ClusterMetrics(
        cluster, 0, 0, 0, Math.toIntExact(paged), Math.toIntExact(unprotected), List.of());
  }

  private static int countUnreachableNodes(ClusterRecord record) {
    return Math.toIntExact(
        record.nodes().values().stream()
            .filter(node -> node.presence() == Presence.UNREACHABLE)
            .count());
  }

  /**
   * Returns the sum of these metrics and {@code other}. At most one of the two may come from an
   * evaluation, because unreachable nodes would otherwise be counted twice.
   */
  ClusterMetrics plus(ClusterMetrics other) {
    return new ClusterMetrics(
        cluster,
        evaluations + other.evaluations,
        conflicts + other.conflicts,
        unreachableNodes + other.unreachableNodes,
        pagedGroups + other.pagedGroups,
        unprotectedGroups + other.unprotectedGroups,
        Stream.concat(moves.stream(), other.moves.stream()).toList());
  }

  /** Returns whether all counts are zero and no handover was completed. */
  boolean isEmpty() {
    return evaluations == 0
        && conflicts == 0
        && unreachableNodes == 0
        && pagedGroups == 0
        && unprotectedGroups == 0
        && moves.isEmpty();
  }
}
