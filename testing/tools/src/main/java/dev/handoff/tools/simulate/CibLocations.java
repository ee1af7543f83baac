package dev.handoff.tools.simulate;

import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.PlacementConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Converts locations, by node or by rule, of one resource or a pattern. */
record CibLocations(CibNodes nodes, Resources resources) {

  List<PlacementConstraint> read(Location location)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    if (!location.settings().value("resource-discovery", "always").equals("always")) {
      throw new UnsupportedFeatureException("it limits resource-discovery");
    }
    String id = location.id();
    String attribute = location.settings().value("score-attribute", "");
    List<PlacementConstraint> all = new ArrayList<>();
    for (String subject : subjects(location)) {
      switch (location.nodeSelector()) {
        case NodeSelector.OnNode(String node) ->
            all.add(PlacementConstraint.OnNode.configured(id, subject, node, location.score()));
        case NodeSelector.ByRule(Rule rule) when attribute.isEmpty() ->
            all.add(new PlacementConstraint.ByRule(id, subject, rule, location.score()));
        case NodeSelector.ByRule(Rule rule) ->
            all.addAll(byAttribute(id, subject, rule, attribute));
      }
    }
    return all;
  }

  private List<String> subjects(Location location) throws MalformedConfigurationException {
    String pattern = location.settings().value("rsc-pattern", "");
    if (pattern.isEmpty()) {
      return location.resourceIds();
    }
    boolean inverted = pattern.startsWith("!");
    try {
      Pattern regex = Pattern.compile(inverted ? pattern.substring(1) : pattern);
      return resources.roots().stream()
          .map(Resources.Root::id)
          .filter(id -> regex.matcher(id).find() != inverted)
          .toList();
    } catch (PatternSyntaxException e) {
      throw new MalformedConfigurationException(
          location.line(), 0, "'%s' is not a pattern".formatted(pattern));
    }
  }

  /** Takes the score from a node attribute. A node without it is banned. */
  private List<PlacementConstraint> byAttribute(
      String id, String subject, Rule rule, String attribute)
      throws MalformedConfigurationException {
    List<PlacementConstraint> constraints = new ArrayList<>();
    for (Candidate node : nodes.candidates()) {
      String value = node.attributes().get(attribute);
      Score parsedScore =
          value == null
              ? Score.MINUS_INFINITY
              : Values.parseScore(
                  "constraint %s, node %s".formatted(id, node.name()), new Setting(value, 0));
      Rule here = new Rule.Compare("#uname", Rule.Operator.EQ, node.name(), Rule.Type.STRING);
      constraints.add(
          new PlacementConstraint.ByRule(
              id, subject, new Rule.All(List.of(here, rule)), parsedScore));
    }
    return constraints;
  }
}
