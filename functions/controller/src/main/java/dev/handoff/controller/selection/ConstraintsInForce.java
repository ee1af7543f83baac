package dev.handoff.controller.selection;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.placement.AttributeCondition;
import dev.handoff.placement.ForbiddenNodes;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementConstraint.OnNode;
import dev.handoff.placement.PlacementConstraint.Origin;
import dev.handoff.placement.SpecConversion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Converts the spec's constraints, and operators' moves and bans, into placement constraints.
 *
 * @param pinned for each group whose switchover failed, the node on which the group is pinned
 */
record ConstraintsInForce(
    ClusterRecord record, ClusterLiveness liveness, Map<String, String> pinned) {

  List<PlacementConstraint> toPlacementConstraints() {
    List<PlacementConstraint> converted = new ArrayList<>();
    List<Constraint> constraints = record.spec().constraints();
    for (int i = 0; i < constraints.size(); i++) {
      if (!awaitsFirstProbeResult(constraints.get(i))) {
        converted.add(convertSpecConstraint("constraint-" + (i + 1), constraints.get(i)));
      }
    }
    record.constraints().stream()
        .filter(c -> !isOverriddenByPin(c) && !isMoveToForbiddenNode(c))
        .forEach(c -> converted.add(convertRuntimeConstraint(c)));
    return converted;
  }

  /**
   * Returns whether a manual move names a node that the spec forbids. In an opt-in cluster, the
   * move's score would otherwise count as a location that allows the node.
   */
  private boolean isMoveToForbiddenNode(RuntimeConstraint constraint) {
    return constraint.kind().isMove()
        && record
            .spec()
            .group(constraint.group())
            .filter(group -> ForbiddenNodes.isForbidden(record.spec(), group, constraint.node()))
            .isPresent();
  }

  /**
   * Returns whether placement ignores a constraint because the group is pinned to the constraint's
   * node after a failed switchover. Bans and drains do not move a pinned group, but a failure on
   * its node does.
   */
  private boolean isOverriddenByPin(RuntimeConstraint constraint) {
    return constraint.node().equals(pinned.get(constraint.group()))
        && switch (constraint.kind()) {
          case BAN, AWAY, AT_RISK, DRAIN, ADDRESS_REFUSED, PINNED -> true;
          case PREFER, MOVE, START_FAILED, OUTSIDE_CHECK_FAILED -> false;
        };
  }

  /**
   * Returns whether a location rule tests a probe that the nodes have not reported yet. For
   * example, a spec may add both a probe and a rule that bans the nodes on which the probe has no
   * value. Applying that rule immediately would ban every node.
   */
  private boolean awaitsFirstProbeResult(Constraint constraint) {
    return constraint instanceof Constraint.ByRule byRule
        && AttributeCondition.allIn(byRule.rule())
            .anyMatch(test -> record.pending().probes().contains(test.attribute()));
  }

  private PlacementConstraint convertSpecConstraint(String id, Constraint constraint) {
    return SpecConversion.toPlacementConstraint(
        record.spec(),
        id,
        constraint instanceof Constraint.ByRule(String group, Rule rule, Score score)
            ? new Constraint.ByRule(group, restrictToReadableNodes(rule), score)
            : constraint);
  }

  /**
   * Returns the rule restricted so that it never matches a node whose heartbeat is unreadable.
   * Otherwise, the rule would treat that node's unknown attributes as undefined.
   */
  private Rule restrictToReadableNodes(Rule rule) {
    List<Rule> conditions = new ArrayList<>(List.of(rule));
    for (NodeSpec node : record.spec().nodes()) {
      if (liveness.verdictOf(node.name()) instanceof LivenessVerdict.Unreadable) {
        conditions.add(new Rule.Compare("#uname", Rule.Operator.NE, node.name(), Rule.Type.STRING));
      }
    }
    return conditions.size() == 1 ? rule : new Rule.All(conditions);
  }

  private static PlacementConstraint convertRuntimeConstraint(RuntimeConstraint constraint) {
    String idSuffix = constraint.group() + "-on-" + constraint.node();
    return switch (constraint.kind()) {
      case PREFER, MOVE, PINNED ->
          new OnNode(
              "cli-prefer-" + idSuffix,
              constraint.group(),
              constraint.node(),
              Score.INFINITY,
              Origin.PREFER,
              constraint.until());
      case BAN -> toPlacementBan("cli-ban-" + idSuffix, constraint, Origin.BAN);
      case AT_RISK, DRAIN -> toPlacementBan("drain-" + idSuffix, constraint, Origin.DRAINING);
      case AWAY -> toPlacementBan("cli-away-" + idSuffix, constraint, Origin.AWAY);
      case ADDRESS_REFUSED ->
          toPlacementBan("address-refused-" + idSuffix, constraint, Origin.ADDRESS_REFUSED);
      case OUTSIDE_CHECK_FAILED ->
          toPlacementBan(
              "outside-check-failed-" + idSuffix, constraint, Origin.OUTSIDE_CHECK_FAILED);
      case START_FAILED ->
          toPlacementBan("start-failed-" + idSuffix, constraint, Origin.START_FAILED);
    };
  }

  private static PlacementConstraint toPlacementBan(
      String id, RuntimeConstraint constraint, Origin origin) {
    return new OnNode(
        id,
        constraint.group(),
        constraint.node(),
        Score.MINUS_INFINITY,
        origin,
        constraint.until());
  }
}
