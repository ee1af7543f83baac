package dev.handoff.importer.pacemaker;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedNames.SpecName;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.placement.AttributeCondition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts Pacemaker's location constraints, and rejects those that a manual move or ban has
 * created.
 */
final class Locations {

  private static final List<String> MANUAL_CONSTRAINT_PREFIXES =
      List.of("cli-ban-", "cli-prefer-", "cli-standby-");

  private final ImportedNames names;
  private final Remarks remarks;

  private final Set<String> knownAttributes = new HashSet<>(Set.of("#uname"));

  Locations(Conversion conversion, Set<String> probeAttributes) {
    knownAttributes.addAll(probeAttributes);
    conversion
        .configuration()
        .nodes()
        .forEach(node -> knownAttributes.addAll(node.attributes().byName().keySet()));
    this.names = conversion.names();
    this.remarks = conversion.remarks();
  }

  /** Returns a location constraint as one line of YAML for the spec. */
  String convertToYaml(Location location, SpecName group)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    ConsumableSettings remaining =
        new ConsumableSettings(location.describe(), location.settings().without("score", "role"));
    if (remaining.takeFirst("score-attribute", "score-attribute-mangled") != null) {
      throw new UnsupportedFeatureException(
          "score-attribute: a score is a number; write one rule for each value of the attribute");
    }
    remaining.reportRemainingAsLeftOut(
        remarks, name -> "a location has a node or a rule, and a score");
    Score score = location.score();
    return "{type: location, group: %s, %s, score: %s}"
        .formatted(Quoting.toYamlScalar(group.name()), formatNodeOrRule(location), score);
  }

  private String formatNodeOrRule(Location location) throws UnsupportedFeatureException {
    switch (location.nodeSelector()) {
      case NodeSelector.OnNode(String id) -> {
        String node = names.findNodeName(id);
        if (node != null) {
          return "node: " + Quoting.toYamlScalar(node);
        }
        throw new UnsupportedFeatureException("unknown node " + Quoting.truncate(id));
      }
      case NodeSelector.ByRule(Rule rule) -> {
        for (String id : referencedNodes(location).toList()) {
          String node = names.findNodeName(id);
          if (node != null && !node.equals(id)) {
            throw new UnsupportedFeatureException(
                "its rule names a node that is now '" + node + "'");
          }
        }
        AttributeCondition.allIn(rule)
            .forEach(test -> checkNodeAttributeIsDefined(test.attribute(), location));
        String text = tryFormatRule(rule);
        if (text != null) {
          return "rule: " + Quoting.toQuotedYamlScalar(text);
        }
        throw new UnsupportedFeatureException("its rule cannot be written in a spec");
      }
    }
  }

  /**
   * Throws if a manual move or ban created this location constraint. The exception's message
   * contains the equivalent {@code handoff} command.
   */
  void requireNotManualMoveOrBan(Location location) throws UnsupportedFeatureException {
    if (MANUAL_CONSTRAINT_PREFIXES.stream().anyMatch(location.id()::startsWith)) {
      String verb = location.id().startsWith("cli-prefer-") ? "move" : "ban";
      SpecName specName = names.find(location.resource());
      String group = specName != null ? specName.group() : location.resource();
      String command =
          String.join(" ", "handoff", verb, group, referencedNodes(location).findFirst().orElse(""))
              .strip();
      throw new UnsupportedFeatureException(
          "left by a manual move or ban; to keep it, run: " + command);
    }
  }

  /** Returns the nodes that a location names, directly or in its rule. */
  static Stream<String> referencedNodes(Location location) {
    return switch (location.nodeSelector()) {
      case NodeSelector.OnNode(String node) -> Stream.of(node);
      case NodeSelector.ByRule(Rule rule) ->
          AttributeCondition.allIn(rule)
              .filter(test -> test.attribute().equals("#uname"))
              .flatMap(
                  t -> t.rule() instanceof Rule.Compare c ? Stream.of(c.value()) : Stream.empty());
    };
  }

  /**
   * Returns a rule in the spec's syntax, or null if the rule cannot be written so that it parses
   * back to the same rule.
   */
  private static @Nullable String tryFormatRule(Rule rule) {
    String text;
    try {
      text = RuleText.write(rule);
    } catch (IllegalArgumentException e) {
      // The spec's rule syntax cannot express one of the attributes or values. Return null, so that
      // the caller reports the rule as unsupported.
      return null;
    }
    return RuleText.read(text) instanceof RuleText.Read(Rule reparsed) && reparsed.equals(rule)
        ? text
        : null;
  }

  /**
   * Reports a node attribute that a rule tests, but that no node or probe sets. Each attribute is
   * reported only once.
   */
  private void checkNodeAttributeIsDefined(String attribute, Location location) {
    if (knownAttributes.add(attribute)) {
      remarks.reportLeftOut(
          location.line(),
          "node attribute " + attribute,
          "a rule tests it, but no node and no probe sets it");
    }
  }
}
