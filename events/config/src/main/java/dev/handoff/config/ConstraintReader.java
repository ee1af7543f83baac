package dev.handoff.config;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Rule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Reads {@code constraints}. */
final class ConstraintReader {

  /** Stands in for a rule that is reported, so that the rest of its location is still checked. */
  private static final Rule UNREADABLE = new Rule.NotDefined("#uname");

  private final Problems problems;

  ConstraintReader(Problems problems) {
    this.problems = problems;
  }

  List<Placed<Constraint>> read(Fields top) {
    List<Placed<Constraint>> constraints = new ArrayList<>();
    Node all = top.optional("constraints");
    if (all == null) {
      return constraints;
    }
    for (Node node : top.elements(all, "constraints", "- {type: location, …}")) {
      Fields bare = Fields.of(node, "constraint", problems);
      String type = bare.oneOf("type", List.of("location", "colocation", "order"));
      if (type != null) {
        constraints.add(
            new Placed<>(constraint(bare.named(type, "type"), type), Origin.of(node, type)));
      }
    }
    return constraints;
  }

  private Constraint constraint(Fields fields, String type) {
    Constraint constraint =
        switch (type) {
          case "location" -> location(fields);
          case "colocation" ->
              new Constraint.Colocation(
                  fields.text("group"),
                  fields.text("with"),
                  fields.score("score"),
                  fields.optionalBool("influence"));
          case "order" ->
              new Constraint.Order(
                  fields.text("first"),
                  fields.text("then"),
                  fields.bool("mandatory", true),
                  fields.optionalBool("symmetrical"));
          default -> throw new IllegalStateException("no constraint is of type " + type);
        };
    fields.refuseUnknown();
    return constraint;
  }

  private Constraint location(Fields fields) {
    String group = fields.text("group");
    var score = fields.score("score");
    Node ruleNode = fields.optional("rule");
    Node node = fields.optional("node");
    if ((ruleNode == null) == (node == null)) {
      String both = ruleNode == null ? "neither node nor rule" : "both node and rule";
      problems.add(fields.place(), "a location with " + both, "exactly one of node and rule");
      return new Constraint.ByRule(group, UNREADABLE, score);
    }
    if (ruleNode == null) {
      return new Constraint.OnNode(group, fields.text("node"), score);
    }
    Rule rule = rule(fields, ruleNode);
    return new Constraint.ByRule(group, rule == null ? UNREADABLE : rule, score);
  }

  private @Nullable Rule rule(Fields fields, Node node) {
    String text = fields.text("rule");
    if (text.isEmpty() || !(node instanceof ScalarNode scalar)) {
      return null;
    }
    return switch (RuleText.read(text)) {
      case RuleText.Read read -> read.rule();
      case RuleText.Refused refused -> {
        Place place = ScalarPlace.of(scalar, refused.index(), problems.source());
        problems.add(place, refused.wrong(), refused.allowed());
        yield null;
      }
    };
  }
}
