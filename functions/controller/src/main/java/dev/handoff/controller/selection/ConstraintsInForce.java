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
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementConstraint.OnNode;
import dev.handoff.placement.PlacementConstraint.Origin;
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

  List<PlacementConstraint> all() {
    List<PlacementConstraint> all = new ArrayList<>();
    List<Constraint> constraints = record.spec().constraints();
    for (int i = 0; i < constraints.size(); i++) {
      if (!awaitsProbe(constraints.get(i))) {
        all.add(convert("constraint-" + (i + 1), constraints.get(i)));
      }
    }
    record.constraints().stream().filter(c -> !isOverlooked(c)).forEach(c -> all.add(convert(c)));
    return all;
  }

  /**
   * Returns whether placement ignores a constraint, because the group is pinned on its node. Only a
   * failure on the node that keeps a group sends that group away.
   */
  private boolean isOverlooked(RuntimeConstraint constraint) {
    return constraint.node().equals(pinned.get(constraint.group()))
        && switch (constraint.kind()) {
          case BAN, AWAY, AT_RISK, DRAIN, ADDRESS_REFUSED, PINNED -> true;
          case PREFER, MOVE, START_FAILED, OUTSIDE_CHECK_FAILED -> false;
        };
  }

  /**
   * Returns whether a rule tests a probe that the nodes have not reported yet. For example, a spec
   * adds a probe, and a rule that bans nodes where its value is not defined. Applying the rule
   * immediately would ban every node.
   */
  private boolean awaitsProbe(Constraint constraint) {
    return constraint instanceof Constraint.ByRule by
        && AttributeCondition.in(by.rule())
            .anyMatch(test -> record.pending().probes().contains(test.attribute()));
  }

  /** By default a dependent that is not critical does not move its primary. */
  private boolean influence(Constraint.Colocation colocation) {
    Boolean configured = colocation.influence();
    return configured != null
        ? configured
        : record
            .spec()
            .groupOf(colocation.group())
            .map(group -> group.options(colocation.group()).critical())
            .orElse(true);
  }

  private PlacementConstraint convert(String id, Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode on -> OnNode.configured(id, on.group(), on.node(), on.score());
      case Constraint.ByRule by ->
          new PlacementConstraint.ByRule(id, by.group(), ofReadableNodes(by.rule()), by.score());
      case Constraint.Colocation c ->
          new PlacementConstraint.Colocation(id, c.group(), c.with(), c.score(), influence(c));
      case Constraint.Order o ->
          new PlacementConstraint.Order(id, o.first(), o.then(), o.mandatory(), o.bothWays());
    };
  }

  /**
   * Returns a rule that holds for no node whose beat is unreadable. An unreadable attribute must
   * not count as undefined.
   */
  private Rule ofReadableNodes(Rule rule) {
    List<Rule> all = new ArrayList<>(List.of(rule));
    for (NodeSpec node : record.spec().nodes()) {
      if (liveness.verdictOf(node.name()) instanceof LivenessVerdict.Unreadable) {
        all.add(new Rule.Compare("#uname", Rule.Operator.NE, node.name(), Rule.Type.STRING));
      }
    }
    return all.size() == 1 ? rule : new Rule.All(all);
  }

  private static PlacementConstraint convert(RuntimeConstraint constraint) {
    String end = constraint.group() + "-on-" + constraint.node();
    return switch (constraint.kind()) {
      case PREFER, MOVE, PINNED ->
          new OnNode(
              "cli-prefer-" + end,
              constraint.group(),
              constraint.node(),
              Score.INFINITY,
              Origin.PREFER,
              constraint.until());
      case BAN -> banned("cli-ban-" + end, constraint, Origin.BAN);
      case AT_RISK, DRAIN -> banned("drain-" + end, constraint, Origin.DRAINING);
      case AWAY -> banned("cli-away-" + end, constraint, Origin.AWAY);
      case ADDRESS_REFUSED -> banned("address-refused-" + end, constraint, Origin.ADDRESS_REFUSED);
      case OUTSIDE_CHECK_FAILED ->
          banned("outside-check-failed-" + end, constraint, Origin.OUTSIDE_CHECK_FAILED);
      case START_FAILED -> banned("start-failed-" + end, constraint, Origin.START_FAILED);
    };
  }

  private static PlacementConstraint banned(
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
