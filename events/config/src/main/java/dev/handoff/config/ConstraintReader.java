package dev.handoff.config;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Rule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Reads the {@code constraints} section of a spec. */
final class ConstraintReader {

  /**
   * The placeholder for an invalid rule, so that the rest of the location constraint can still be
   * checked.
   */
  private static final Rule PLACEHOLDER_RULE = new Rule.NotDefined("#uname");

  private final Problems problems;

  ConstraintReader(Problems problems) {
    this.problems = problems;
  }

  List<Placed<Constraint>> read(Fields topLevel) {
    List<Placed<Constraint>> constraints = new ArrayList<>();
    Node section = topLevel.optionalValue("constraints");
    if (section == null) {
      return constraints;
    }
    for (Node node : topLevel.readList(section, "constraints", "- {type: location, …}")) {
      Fields untyped = Fields.of(node, "constraint", problems);
      String type = untyped.readOneOf("type", List.of("location", "colocation", "order"));
      if (type != null) {
        constraints.add(
            new Placed<>(
                readConstraint(untyped.withLabel(type, "type"), type), Origin.of(node, type)));
      }
    }
    return constraints;
  }

  private Constraint readConstraint(Fields fields, String type) {
    Constraint constraint =
        switch (type) {
          case "location" -> readLocationConstraint(fields);
          case "colocation" ->
              new Constraint.Colocation(
                  fields.readText("group"),
                  fields.readText("with"),
                  fields.readScore("score"),
                  fields.readOptionalBoolean("influence"));
          case "order" ->
              new Constraint.Order(
                  fields.readText("first"),
                  fields.readText("then"),
                  fields.readBoolean("mandatory", true),
                  fields.readOptionalBoolean("symmetrical"));
          default -> throw new IllegalStateException("no constraint is of type " + type);
        };
    fields.reportUnknownKeys();
    return constraint;
  }

  private Constraint readLocationConstraint(Fields fields) {
    String group = fields.readText("group");
    var score = fields.readScore("score");
    Node ruleNode = fields.optionalValue("rule");
    Node node = fields.optionalValue("node");
    if ((ruleNode == null) == (node == null)) {
      String mistake = ruleNode == null ? "neither node nor rule" : "both node and rule";
      problems.add(fields.place(), "a location with " + mistake, "exactly one of node and rule");
      return new Constraint.ByRule(group, PLACEHOLDER_RULE, score);
    }
    if (ruleNode == null) {
      return new Constraint.OnNode(group, fields.readText("node"), score);
    }
    Rule rule = readRule(fields, ruleNode);
    return new Constraint.ByRule(group, rule == null ? PLACEHOLDER_RULE : rule, score);
  }

  private @Nullable Rule readRule(Fields fields, Node node) {
    String text = fields.readText("rule");
    if (text.isEmpty() || !(node instanceof ScalarNode scalar)) {
      return null;
    }
    return switch (RuleText.read(text)) {
      case RuleText.Read read -> read.rule();
      case RuleText.Refused refused -> {
        Place place = ScalarPlace.of(scalar, refused.index(), problems.source());
        problems.add(place, refused.problem(), refused.hint());
        yield null;
      }
    };
  }
}
