package dev.handoff.controller.operation;

import dev.handoff.controller.operation.OperationResult.Unchanged;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Guess;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.RuntimeConstraint.Ending;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code handoff cleanup}, which clears past failures. A failure of the outside check is
 * kept while nodes still report it. Otherwise the group would appear to be serving clients until
 * the failure was confirmed again.
 */
final class CleanupFailures {

  private final Request request;
  private final ClusterRecord record;

  CleanupFailures(Request request) {
    this.request = request;
    this.record = request.record();
  }

  OperationResult handleCleanup(OperatorCommand.Cleanup cleanup) {
    String target = cleanup.target();
    List<GroupSpec> groups = record.spec().groupsOf(target);
    if (groups.isEmpty()) {
      return request.refuseUnknownGroup(target);
    }
    String node = cleanup.node();
    if (node != null && !request.isNodeInSpec(node)) {
      return request.refuseUnknownNode(node);
    }
    ClusterRecord next = record;
    for (GroupSpec group : groups) {
      next = clearFailures(next, group, target, node);
    }
    String where = node == null ? "all nodes" : node;
    String kept = describeKeptFailures(groups, node);
    return next.equals(record)
        ? new Unchanged(
            kept.isEmpty()
                ? "no failure of %s counts on %s".formatted(target, where)
                : "nothing was reset" + kept)
        : request.grant(
            next,
            "reset the failure counts of "
                + target
                + (node == null ? "" : " on " + node)
                + kept
                + describeContinuingStarts(groups, next));
  }

  /**
   * Returns the suffix of the command's reply that names the starts that the cleanup does not
   * abort, or an empty string if there are none.
   */
  private String describeContinuingStarts(List<GroupSpec> groups, ClusterRecord next) {
    PlacementPreview after = request.preview().withRecord(next);
    return groups.stream()
        .filter(group -> after.retriesOf(group).mustFinishStart())
        .map(group ->
            "; the start of %1$s on %2$s continues, and 'handoff move %1$s' would abort it"
                .formatted(group.name(), next.group(group.name()).owner()))
        .collect(Collectors.joining());
  }

  private ClusterRecord clearFailures(
      ClusterRecord before, GroupSpec group, String target, @Nullable String node) {
    Set<String> resources =
        group.name().equals(target)
            ? group.resources().stream().map(Resource::name).collect(Collectors.toSet())
            : Set.of(target);
    Map<String, NodeRecord> nodes = new TreeMap<>(before.nodes());
    nodes.replaceAll((name, nodeRecord) ->
        node == null || node.equals(name)
            ? nodeRecord
                .withFailures(resetFailCounts(nodeRecord.failures(), resources))
                .withReadiness(group.name(), readinessAfterCleanup(group, name))
            : nodeRecord);
    // Clear the bans of the colocated groups too, because a failed switchover bans all of these
    // groups from the target node.
    Set<String> colocatedGroups = before.spec().colocatedWith(Set.of(group.name()));
    return RuntimeConstraints.removeEndedBy(
        dropGuess(request.resetMoveLimit(before, group.name()).withNodes(nodes), group.name()),
        Ending.CLEANUP,
        constraint ->
            colocatedGroups.contains(constraint.group())
                && (node == null || constraint.isOn(node)));
  }

  /**
   * Returns the record in which the outside check may move a group again after a {@link Guess} was
   * undone. The owner's failure is then no longer disputed either.
   */
  private static ClusterRecord dropGuess(ClusterRecord record, String group) {
    Guess guess = record.group(group).guess();
    if (guess == null || !guess.undone()) {
      return record;
    }
    return record
        .withGroup(group, record.group(group).withGuess(null))
        .withReadiness(guess.from(), group, TakeoverReadiness::withoutDispute);
  }

  private static Map<String, Failures> resetFailCounts(
      Map<String, Failures> failures, Set<String> resources) {
    Map<String, Failures> next = new TreeMap<>(failures);
    next.replaceAll(
        (name, recorded) -> resources.contains(name) ? recorded.withAllForgiven() : recorded);
    return next;
  }

  private TakeoverReadiness readinessAfterCleanup(GroupSpec group, String node) {
    TakeoverReadiness readiness = record.node(node).readiness(group.name());
    return reasonToKeepOutsideFailure(group, node).isPresent()
        ? readiness.withCleanup().withOutside(readiness.outside())
        : readiness.withCleanup();
  }

  /**
   * Returns why the cleanup keeps a node's failure of the outside check, or empty if there is no
   * failure to keep.
   */
  private Optional<String> reasonToKeepOutsideFailure(GroupSpec group, String node) {
    TakeoverReadiness readiness = request.preview().record().node(node).readiness(group.name());
    if (readiness.failingSince().isPresent()) {
      return Optional.of(
          "the outside-check of %s still fails on %s, and counts until it passes"
              .formatted(group.name(), node));
    }
    ClusterRecord current = request.preview().record();
    Guess guess = current.group(group.name()).guess();
    if (readiness.outsideCheckFinding().isPresent()
        && (guess == null || !guess.undone())
        && OutsideResult.disputingNode(current, group.name()).filter(node::equals).isPresent()) {
      return Optional.of(
          "the failed outside-check of %s on %s counts until that node reaches the owner"
              .formatted(group.name(), node));
    }
    boolean isOwner = node.equals(record.group(group.name()).owner());
    return record.maintenance() && isOwner && readiness.outsideCheckFinding().isPresent()
        ? Optional.of(
            "the failed outside-check of %s on %s is repeated when the maintenance ends"
                .formatted(group.name(), node))
        : Optional.empty();
  }

  /**
   * Returns the suffix of the command's reply that lists the outside-check failures that were not
   * cleared, or an empty string if there are none.
   */
  private String describeKeptFailures(List<GroupSpec> groups, @Nullable String onlyNode) {
    return record.nodes().keySet().stream()
        .filter(node -> onlyNode == null || onlyNode.equals(node))
        .flatMap(node -> groups.stream().flatMap(g -> reasonToKeepOutsideFailure(g, node).stream()))
        .map(why -> "; " + why)
        .collect(Collectors.joining());
  }
}
