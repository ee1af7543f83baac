package dev.handoff.pacemaker.simulate;

import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.InvalidCib;
import dev.handoff.pacemaker.cib.References;
import dev.handoff.pacemaker.cib.Values;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementConstraint.Origin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Location constraints, by node or by rule, of one resource, a set or a pattern. */
final class Locations {

  private final Nodes nodes;
  private final Resources resources;
  private final References references;
  private final Rules rules;

  Locations(Cib cib, Nodes nodes, Resources resources) {
    this.nodes = nodes;
    this.resources = resources;
    this.references = cib.references();
    this.rules = new Rules(references, nodes);
  }

  List<PlacementConstraint> read(Element constraint) throws InvalidCib, UnsupportedCib {
    if (!constraint.get("resource-discovery", "always").equals("always")) {
      throw new UnsupportedCib("resource-discovery in constraint " + constraint.id());
    }
    Constraints.refuseRole(constraint, "role");
    List<PlacementConstraint> constraints = new ArrayList<>();
    List<Element> sets = constraint.children("resource_set");
    for (Element reference : sets) {
      Element set = references.resolve(reference);
      Constraints.refuseRole(set, "role");
      for (Element member : set.children("resource_ref")) {
        if (!resources.has(member.id())) {
          return constraints;
        }
        constraints.addAll(of(member.id(), constraint, set.get("score")));
      }
    }
    if (sets.isEmpty()) {
      for (String subject : subjects(constraint)) {
        constraints.addAll(of(subject, constraint, null));
      }
    }
    return constraints;
  }

  private List<String> subjects(Element constraint) throws InvalidCib {
    List<String> subjects = new ArrayList<>();
    String rsc = constraint.get("rsc");
    if (rsc != null && resources.has(rsc)) {
      subjects.add(rsc);
    }
    String pattern = constraint.get("rsc-pattern");
    if (pattern != null) {
      boolean inverted = pattern.startsWith("!");
      Pattern regex = compile(constraint, inverted ? pattern.substring(1) : pattern);
      resources.roots().stream()
          .map(Resources.Root::id)
          .filter(id -> regex.matcher(id).find() != inverted)
          .forEach(subjects::add);
    }
    return subjects;
  }

  private static Pattern compile(Element constraint, String pattern) throws InvalidCib {
    try {
      return Pattern.compile(pattern);
    } catch (PatternSyntaxException e) {
      throw new InvalidCib(
          "constraint %s: '%s' is not a pattern".formatted(constraint.id(), pattern), e);
    }
  }

  private List<PlacementConstraint> of(
      String subject, Element constraint, @Nullable String setScore)
      throws InvalidCib, UnsupportedCib {
    String id = constraint.id();
    String node = constraint.get("node");
    String score = setScore == null ? constraint.get("score") : setScore;
    if (node != null && score != null) {
      Score parsedScore = Values.score("constraint " + id, score);
      return nodes.get(node) == null
          ? List.of()
          : List.of(
              new PlacementConstraint.OnNode(id, subject, node, parsedScore, origin(id), null));
    }
    List<PlacementConstraint> constraints = new ArrayList<>();
    for (Element rule : constraint.children("rule")) {
      constraints.addAll(byRule(id, subject, references.resolve(rule)));
    }
    return constraints;
  }

  private List<PlacementConstraint> byRule(String id, String subject, Element element)
      throws InvalidCib, UnsupportedCib {
    Rule rule = rules.read(element);
    String score = element.get("score");
    String attribute = element.get("score-attribute");
    if (score == null && attribute != null) {
      return byAttribute(id, subject, rule, attribute);
    }
    Score parsedScore = Values.score("constraint " + id, score);
    PlacementConstraint.OnNode limited = limited(id, subject, rule, parsedScore);
    return List.of(
        limited == null ? new PlacementConstraint.ByRule(id, subject, rule, parsedScore) : limited);
  }

  /** Takes the score from a node attribute. A node without it is banned. */
  private List<PlacementConstraint> byAttribute(
      String id, String subject, Rule rule, String attribute) throws InvalidCib {
    List<PlacementConstraint> constraints = new ArrayList<>();
    for (Candidate node : nodes.candidates()) {
      String value = node.attributes().get(attribute);
      Score parsedScore =
          value == null
              ? Score.MINUS_INFINITY
              : Values.score("constraint %s, node %s".formatted(id, node.name()), value);
      Rule here = new Rule.Compare("#uname", Rule.Operator.EQ, node.name(), Rule.Type.STRING);
      constraints.add(
          new PlacementConstraint.ByRule(
              id, subject, new Rule.All(List.of(here, rule)), parsedScore));
    }
    return constraints;
  }

  /**
   * Matches the rule that {@code crm_resource --lifetime} writes: a node name and an expiry date.
   */
  private PlacementConstraint.@Nullable OnNode limited(
      String id, String subject, Rule rule, Score score) {
    if (rule instanceof Rule.All(List<Rule> parts)
        && parts.size() == 2
        && parts.get(0) instanceof Rule.Compare(var attribute, var operator, var value, var type)
        && attribute.equals("#uname")
        && operator == Rule.Operator.EQ
        && type == Rule.Type.STRING
        && nodes.get(value) != null
        && parts.get(1) instanceof Rule.Between(Instant from, Instant to)
        && from.equals(Instant.MIN)
        && origin(id) != Origin.CONFIGURED) {
      return new PlacementConstraint.OnNode(id, subject, value, score, origin(id), to);
    }
    return null;
  }

  private static Origin origin(String id) {
    String lower = id.toLowerCase(Locale.ROOT);
    for (Map.Entry<String, Origin> prefix :
        Map.of("cli-ban-", Origin.BAN, "cli-prefer-", Origin.PREFER, "cli-standby-", Origin.BAN)
            .entrySet()) {
      if (lower.startsWith(prefix.getKey())) {
        return prefix.getValue();
      }
    }
    return Origin.CONFIGURED;
  }
}
