package dev.handoff.importer.pacemaker;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedNames.Named;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.Where;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.placement.AttributeCondition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts locations, and reports those left by a manual move or ban. */
final class Locations {

  private static final List<String> OF_OPERATORS =
      List.of("cli-ban-", "cli-prefer-", "cli-standby-");

  private final ImportedNames names;
  private final Remarks remarks;

  private final boolean fromPcs;
  private final Set<String> attributes = new HashSet<>(Set.of("#uname"));

  Locations(Conversion conversion, Set<String> published) {
    fromPcs = conversion.from().source() == Configuration.Format.PCS;
    attributes.addAll(published);
    conversion
        .from()
        .nodes()
        .forEach(node -> attributes.addAll(node.attributes().byName().keySet()));
    this.names = conversion.names();
    this.remarks = conversion.remarks();
  }

  /** Returns one line of YAML. */
  String line(Location location, Named group)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    ConsumableSettings remaining =
        new ConsumableSettings(location.describe(), location.settings().without("score", "role"));
    if (remaining.takeFirst("score-attribute", "score-attribute-mangled") != null) {
      throw new UnsupportedFeatureException(
          "score-attribute: a score is a number; write one rule for each value of the attribute");
    }
    remaining.reportRest(remarks, name -> "a location has a node or a rule, and a score");
    Score score = location.score();
    return "{type: location, group: %s, %s, score: %s}"
        .formatted(Quoting.yaml(group.name()), where(location), score);
  }

  private String where(Location location) throws UnsupportedFeatureException {
    switch (location.where()) {
      case Where.On(String id) -> {
        String node = names.node(id);
        if (node != null) {
          return "node: " + Quoting.yaml(node);
        }
        throw new UnsupportedFeatureException("unknown node " + Quoting.shortened(id));
      }
      case Where.By(Rule rule) -> {
        for (String id : nodes(location).toList()) {
          String node = names.node(id);
          if (node != null && !node.equals(id)) {
            throw new UnsupportedFeatureException(
                "its rule names a node that is now '" + node + "'");
          }
        }
        AttributeCondition.in(rule).forEach(test -> checkAttribute(test.attribute(), location));
        String text = written(rule);
        if (text != null) {
          return "rule: " + Quoting.quoted(text);
        }
        throw new UnsupportedFeatureException("its rule cannot be written in a spec");
      }
    }
  }

  /** Refuses a location that a manual move or ban has left, and names the command for it. */
  void refuseManual(Location location) throws UnsupportedFeatureException {
    if (OF_OPERATORS.stream().anyMatch(location.id()::startsWith)) {
      String verb = location.id().startsWith("cli-prefer-") ? "move" : "ban";
      Named named = names.of(location.resource());
      String group = named != null ? named.group() : location.resource();
      String command =
          String.join(" ", "handoff", verb, group, nodes(location).findFirst().orElse("")).strip();
      throw new UnsupportedFeatureException(
          "left by a manual move or ban; to keep it, run: " + command);
    }
  }

  /** Returns the nodes that a location names, directly or in its rule. */
  static Stream<String> nodes(Location location) {
    return switch (location.where()) {
      case Where.On(String node) -> Stream.of(node);
      case Where.By(Rule rule) ->
          AttributeCondition.in(rule)
              .filter(test -> test.attribute().equals("#uname"))
              .flatMap(
                  t -> t.rule() instanceof Rule.Compare c ? Stream.of(c.value()) : Stream.empty());
    };
  }

  /** Returns the text of a rule, or null if it does not round-trip. */
  private static @Nullable String written(Rule rule) {
    String text;
    try {
      text = RuleText.write(rule);
    } catch (IllegalArgumentException e) {
      return null; // the syntax cannot express an attribute or value; the caller reports it
    }
    return RuleText.read(text) instanceof RuleText.Read(Rule again) && again.equals(rule)
        ? text
        : null;
  }

  /** Reports, once per attribute, that a rule tests it but nothing in the spec sets it. */
  private void checkAttribute(String attribute, Location location) {
    if (attributes.add(attribute)) {
      remarks.leftOut(
          location.line(),
          "node attribute " + attribute,
          fromPcs
              ? "'pcs config' does not print node attributes, 'pcs cluster cib' does"
              : "a rule tests it, but no node and no probe sets it");
    }
  }
}
