package dev.handoff.tools.simulate;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.PlacementConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Node health: attributes {@code #health-…} become a location score for every resource. */
final class NodeHealthScores {

  private final Cib cib;
  private final CibNodes nodes;
  private final Resources resources;

  NodeHealthScores(Cib cib, CibNodes nodes, Resources resources) {
    this.cib = cib;
    this.nodes = nodes;
    this.resources = resources;
  }

  List<PlacementConstraint> constraints() throws MalformedConfigurationException {
    String strategy = cib.options().value("node-health-strategy", "none").toLowerCase(Locale.ROOT);
    Score red = score("node-health-red", Score.MINUS_INFINITY);
    Score yellow = score("node-health-yellow", Score.ZERO);
    Score green = score("node-health-green", Score.ZERO);
    Score base = Score.ZERO;
    switch (strategy) {
      case "none" -> {
        return List.of();
      }
      case "migrate-on-red" -> {
        red = Score.MINUS_INFINITY;
        yellow = Score.ZERO;
        green = Score.ZERO;
      }
      case "only-green" -> {
        red = Score.MINUS_INFINITY;
        yellow = Score.MINUS_INFINITY;
        green = Score.ZERO;
      }
      case "progressive" -> base = score("node-health-base", Score.ZERO);
      case "custom" -> {}
      default ->
          throw new MalformedConfigurationException(
              "unknown node-health-strategy '%s'".formatted(strategy));
    }
    Map<String, Score> colors = Map.of("red", red, "yellow", yellow, "green", green);
    List<PlacementConstraint> constraints = new ArrayList<>();
    for (Candidate node : nodes.candidates()) {
      Score health = health(node, base, colors);
      for (Resources.Root root : resources.roots()) {
        boolean exempt = resources.meta(root.id()).settings().isTrue("allow-unhealthy-nodes");
        if (health.value() > 0 || (health.value() < 0 && !exempt)) {
          constraints.add(
              PlacementConstraint.OnNode.configured(strategy, root.id(), node.name(), health));
        }
      }
    }
    return List.copyOf(constraints);
  }

  private Score score(String option, Score otherwise) throws MalformedConfigurationException {
    Setting value = cib.options().get(option);
    return value == null ? otherwise : Values.parseScore(option, value);
  }

  private static Score health(Candidate node, Score base, Map<String, Score> colors)
      throws MalformedConfigurationException {
    Score sum = base;
    for (Map.Entry<String, String> attribute : node.attributes().entrySet()) {
      if (attribute.getKey().startsWith("#health")) {
        Score color = colors.get(attribute.getValue().toLowerCase(Locale.ROOT));
        Setting number = new Setting(attribute.getValue(), 0);
        sum = sum.plus(color == null ? Values.parseScore(attribute.getKey(), number) : color);
      }
    }
    return sum;
  }
}
