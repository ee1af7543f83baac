package dev.handoff.controller.explain;

import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.selection.Moves;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.controller.selection.Retries;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.controller.serving.Takeovers;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.TimeText;
import dev.handoff.placement.Explanation;
import dev.handoff.placement.Explanation.NodeScore;
import dev.handoff.placement.Term;
import dev.handoff.placement.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lists the changes that would move a group. If no node may run the group, lists the fixes that
 * would let it start.
 */
final class WhatWouldMoveIt {

  private final PlacementPreview preview;
  private final GroupSpec group;
  private final Explanation explanation;
  private final @Nullable String targetNode;
  private final Takeover takeover;

  WhatWouldMoveIt(
      PlacementPreview preview,
      GroupSpec group,
      Explanation explanation,
      @Nullable String targetNode,
      Takeover takeover) {
    this.preview = preview;
    this.group = group;
    this.explanation = explanation;
    this.targetNode = targetNode;
    this.takeover = takeover;
  }

  /**
   * Returns a line for each change.
   *
   * @param isOwnerOverdue whether the owner is silent, although the controller has not noticed yet
   */
  List<String> describeMoveTriggers(boolean isOwnerOverdue, Instant now) {
    Optional<String> suspension =
        Takeovers.describeSuspension(
            preview.record().maintenance(), preview.record().hold() != null);
    if (suspension.isPresent()) {
      return List.of("nothing while " + suspension.get());
    }
    List<String> lines = new ArrayList<>();
    Optional<Retries.Attempt> attempt = preview.retriesOf(group).findNextAttempt();
    if (attempt.isPresent()) {
      lines.add(
          "the next attempt on %2$s, or 'handoff cleanup %1$s %2$s' if that node is healthy"
              .formatted(group.name(), attempt.get().node()));
    } else if (targetNode == null) {
      explanation.whole().nodes().stream()
          .flatMap(score -> preview.remedyCommands(group.name(), score.node()).stream())
          .distinct()
          .forEach(lines::add);
    } else if (preview.record().spec().followedBy(group.name()).isPresent()) {
      lines.add("the election of another primary, which is up to the database's own tools");
    } else if (isOwnerOverdue && takeover.backup().isMissing()) {
      lines.add("it cannot move at present: " + Takeover.NO_CANDIDATE);
    } else {
      lines.addAll(describeWaysToLeaveNode(targetNode));
      if (!otherEligibleNodes(targetNode).isEmpty()
          || !preview.describeLastResortBackups(group.name()).isEmpty()) {
        lines.addAll(describeFailuresUntilMove(targetNode));
      }
    }
    if (preview.record().group(group.name()).hold() instanceof Hold.MoveLimitReached limited) {
      lines.add(
          "a better node, once the move limit "
              + TimeText.describeExpiry(now, limited.until(), "handoff cleanup " + group.name()));
    }
    lines.addAll(describeConstraintExpiries(now));
    return List.copyOf(lines);
  }

  /** Returns the other nodes that may run the group. */
  private List<NodeScore> otherEligibleNodes(String node) {
    return explanation.whole().nodes().stream()
        .filter(score -> !score.node().equals(node))
        .filter(score -> !(score.verdict() instanceof Verdict.NotEligible))
        .toList();
  }

  /**
   * Describes the events and commands that would move the group off the given node, other than
   * failures of its services.
   */
  private List<String> describeWaysToLeaveNode(String node) {
    Score nodeScore = scoreOf(node).total();
    List<NodeScore> others = otherEligibleNodes(node);
    if (others.isEmpty() && node.equals(preview.record().group(group.name()).owner())) {
      if (!preview.describeLastResortBackups(group.name()).isEmpty()) {
        return List.of(
            "the loss of %s, or 'handoff move %s' after the cleanup".formatted(node, group.name()));
      }
      if (!takeover.candidates().isEmpty()) {
        return List.of("the loss of " + node);
      }
      if (explanation.whole().nodes().stream()
          .anyMatch(other ->
              preview.describeOutsideCheckFailure(group.name(), other.node()).isPresent())) {
        return List.of(
            Moves.ownerFailsOutsideCheck(preview.record(), group.name())
                    && OutsideResult.disputingNode(preview.record(), group.name()).isEmpty()
                ? "'handoff move %s': %s fails the outside-check itself, so its backup may be healthy"
                    .formatted(group.name(), node)
                : "the loss of %s: a failover also tries a backup that does not answer"
                    .formatted(node));
      }
    }
    if (others.isEmpty()) {
      // Say "cannot move" only if the group is already on its only eligible node. The group may
      // still have to move there.
      return List.of(
          node.equals(preview.record().group(group.name()).owner())
              ? "it cannot move at present: no other node may run it"
              : "once it is on %s, nothing: that is the only node that may run it".formatted(node));
    }
    if (preview.record().group(group.name()).hold() instanceof Hold.MoveLimitReached) {
      return List.of("a ban, a move or the loss of " + node);
    }
    boolean isHeldBySpec =
        !(preview.record().group(group.name()).phase() instanceof Phase.Starting)
            && preview.record().constraints().stream()
                .noneMatch(c -> c.kind().isMove() && c.group().equals(group.name()));
    if (nodeScore.isInfinity() && isHeldBySpec) {
      return List.of(
          "nothing but a ban or the loss of " + node + ": " + describeInfiniteScore(node));
    }
    String other = others.size() == 1 ? others.getFirst().node() : "NODE";
    return List.of("the loss of %s, or 'handoff move %s %s'".formatted(node, group.name(), other));
  }

  private NodeScore scoreOf(String node) {
    return explanation.whole().nodes().stream()
        .filter(candidate -> candidate.node().equals(node))
        .findFirst()
        .orElseThrow();
  }

  /** Describes why a node's score is infinite. */
  private String describeInfiniteScore(String node) {
    return scoreOf(node).terms().stream()
        .filter(term -> term.score().isInfinity())
        .map(WhatWouldMoveIt::describeScoreTerm)
        .findFirst()
        .orElse("it must run there");
  }

  private static String describeScoreTerm(Term term) {
    return switch (term) {
      case Term.Stays stays -> stays.describe();
      case Term.Stickiness _ -> "its stickiness is unlimited";
      default -> term.describe();
    };
  }

  /** Describes how many failures of each service would move the group off the node. */
  private List<String> describeFailuresUntilMove(String node) {

    List<String> lines = new ArrayList<>();
    for (Service service : group.services()) {
      Score threshold = group.options(service.name()).meta().migrationThreshold();
      if (threshold.value() <= 0) {
        lines.add("no failure of %s: its migration-threshold is 0".formatted(service.name()));
        continue;
      }
      if (threshold.isInfinity()) {
        String when =
            preview.record().spec().startFailureIsFatal()
                ? "a failed start of %s, but no other failure"
                : "no failure of %s";
        lines.add(when.formatted(service.name()) + ": its migration-threshold is unlimited");
        continue;
      }
      int count = preview.record().node(node).failures(service.name()).count();
      int failuresLeft = threshold.value() - count;
      if (failuresLeft > 0) {
        lines.add(
            "%s of %s on %s (%d of %s so far)"
                .formatted(
                    failuresLeft == 1 ? "one more failure" : failuresLeft + " more failures",
                    service.name(),
                    node,
                    count,
                    threshold));
      }
    }
    return lines;
  }

  /** Describes when manual moves, bans and failed starts expire. */
  private List<String> describeConstraintExpiries(Instant now) {
    List<String> lines = new ArrayList<>();
    for (RuntimeConstraint constraint : preview.record().constraints()) {
      if (constraint.group().equals(group.name()) && constraint.until() != null) {
        lines.add(
            (constraint.kind() == RuntimeConstraint.Kind.START_FAILED
                    ? "%s, when the failed start on %s expires"
                    : "%s, when the manual move or ban for %s expires")
                .formatted(
                    TimeText.describeTimeLeft(now, Objects.requireNonNull(constraint.until())),
                    constraint.node()));
      }
    }
    return lines;
  }
}
