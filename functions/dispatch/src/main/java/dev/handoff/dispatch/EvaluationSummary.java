package dev.handoff.dispatch;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.ServiceStatus.Outage;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The results of evaluating several clusters.
 *
 * @param outcomes the outcome of each evaluation that ended without an exception, by cluster
 * @param failures the reason for each failed evaluation, by cluster
 */
public record EvaluationSummary(Map<String, Outcome> outcomes, Map<String, String> failures) {

  /**
   * Counts the groups that should be running but are down. An alarm in the deployment templates
   * watches this number.
   */
  public long groupsDown() {
    return completedEvaluations()
        .filter(each -> !each.record().maintenance() && each.record().deletion() == null)
        .mapToLong(each ->
            each.record().spec().groups().stream()
                .filter(group -> group.isManaged() && isGroupDown(each, group.name()))
                .count())
        .sum();
  }

  /**
   * Returns whether a group is down. This includes a group that has no owner because it is still
   * waiting for its first start.
   */
  private static boolean isGroupDown(Outcome.Evaluated cluster, String group) {
    ServiceStatus status =
        cluster.record().spec().group(group).map(cluster.serving()::statusOf).orElse(null);
    boolean stopped = cluster.record().group(group).phase() instanceof Phase.Stopped;
    return status != null && (status.isDown() || (stopped && status.outage() != Outage.INTENDED));
  }

  /** Counts the groups that should be able to fail over but currently cannot. */
  public long groupsUnprotected() {
    return completedEvaluations().mapToLong(EvaluationSummary::countUnprotectedGroups).sum();
  }

  static long countUnprotectedGroups(Outcome.Evaluated cluster) {
    return cluster.record().spec().groups().stream()
        .map(cluster.serving()::takeover)
        .filter(takeover -> takeover.obstacle() != null)
        .count();
  }

  /** Counts clusters that are on hold or have a group on hold. */
  public long clustersOnHold() {
    return completedEvaluations()
        .map(Outcome.Evaluated::record)
        .filter(record ->
            record.hold() != null
                || record.groups().values().stream()
                    .map(Assignment::hold)
                    .anyMatch(hold -> hold != null))
        .count();
  }

  private Stream<Outcome.Evaluated> completedEvaluations() {
    return outcomes.values().stream()
        .filter(Outcome.Evaluated.class::isInstance)
        .map(Outcome.Evaluated.class::cast);
  }
}
