package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.simulation.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/** The ways in which a spec can keep a group off a node. The cluster must treat them alike. */
enum BanSpelling {
  /** A location for the group names the node. */
  NODE,
  /** A location for the group has a rule that matches the node. */
  RULE,
  /** A location for one of the group's resources names the node. */
  RESOURCE,
  /** The cluster is opt-in, and no location for the group names the node. */
  OPT_IN;

  static BanSpelling draw(SeededRandom random) {
    return random.pick(List.of(values()));
  }

  /** Returns a copy of the spec that forbids these nodes for the group. */
  ClusterSpec forbid(ClusterSpec spec, GroupSpec group, List<NodeSpec> nodes) {
    List<Constraint> constraints = new ArrayList<>(spec.constraints());
    if (this == OPT_IN && spec.symmetric()) {
      for (GroupSpec each : spec.groups()) {
        spec.nodes().forEach(node -> constraints.add(Specs.prefer(each.name(), node, Score.ZERO)));
      }
    }
    for (NodeSpec node : nodes) {
      String name = node.name();
      switch (this) {
        case NODE ->
            constraints.add(new Constraint.OnNode(group.name(), name, Score.MINUS_INFINITY));
        case RULE -> {
          Rule rule = new Rule.Compare("#uname", Rule.Operator.EQ, name, Rule.Type.STRING);
          constraints.add(new Constraint.ByRule(group.name(), rule, Score.MINUS_INFINITY));
        }
        case RESOURCE -> {
          String resource = group.resourcesNeededByClients().getLast().name();
          constraints.add(new Constraint.OnNode(resource, name, Score.MINUS_INFINITY));
        }
        case OPT_IN -> constraints.removeIf(each -> allows(each, group, node));
      }
    }
    return spec.withSymmetric(spec.symmetric() && this != OPT_IN).withConstraints(constraints);
  }

  private static boolean allows(Constraint constraint, GroupSpec group, NodeSpec node) {
    return switch (constraint) {
      case Constraint.OnNode on -> on.equals(Specs.prefer(group.name(), node, on.score()));
      case Constraint.ByRule by -> by.equals(Specs.prefer(group.name(), node, by.score()));
      case Constraint.Colocation _, Constraint.Order _ -> false;
    };
  }

  /** Returns a copy of the spec without the bans of resources that an edit has removed. */
  static ClusterSpec withoutOrphanedBans(ClusterSpec spec) {
    return spec.withConstraints(
        spec.constraints().stream()
            .filter(each ->
                !(each instanceof Constraint.OnNode on && spec.groupsOf(on.group()).isEmpty()))
            .toList());
  }
}
