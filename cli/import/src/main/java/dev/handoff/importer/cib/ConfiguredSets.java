package dev.handoff.importer.cib;

import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a CIB's sets of name/value pairs, such as {@code meta_attributes} and {@code
 * instance_attributes}.
 */
final class ConfiguredSets {

  private final References references;
  private final ConfigurationBuilder builder;

  ConfiguredSets(References references, ConfigurationBuilder builder) {
    this.references = references;
    this.builder = builder;
  }

  /**
   * Returns the merged name/value pairs of all child elements named {@code setName}. If several
   * sets define a name, the set with the higher score wins, or the later set if the scores are
   * equal. A set that depends on a rule is reported and left out.
   */
  Settings readMergedSettings(Element parent, String setName)
      throws MalformedConfigurationException {
    List<Element> sets = new ArrayList<>();
    Map<Element, Integer> ranks = new LinkedHashMap<>();
    for (Element child : parent.children(setName)) {
      Element set = references.resolveIdRef(child);
      if (set.findChild("rule") == null) {
        sets.addFirst(set);
        ranks.put(set, precedenceOf(set));
      } else {
        Map<String, Setting> pairs = new LinkedHashMap<>();
        collectNameValuePairs(set, pairs);
        Effect effect = parent.hasName("op_defaults") ? Effect.OPERATIONS : Effect.PLACEMENT;
        builder.recordRuleDependentSettings(effect, child.line(), pairs.keySet());
      }
    }

    sets.sort(Comparator.comparingInt((Element set) -> -ranks.getOrDefault(set, 0)));
    Map<String, Setting> settings = new LinkedHashMap<>();
    for (Element set : sets) {
      collectNameValuePairs(set, settings);
    }
    return new Settings(settings);
  }

  private static int precedenceOf(Element attributeSet) throws MalformedConfigurationException {
    // Give cib-bootstrap-options the highest precedence, because in Pacemaker it overrides all
    // other sets of cluster properties.
    if ("cib-bootstrap-options".equals(attributeSet.get("id"))) {
      return Integer.MAX_VALUE;
    }
    return Values.parseScore(attributeSet.name(), attributeSet.settings().get("score")).value();
  }

  private void collectNameValuePairs(Element set, Map<String, Setting> result)
      throws MalformedConfigurationException {
    Element nested = set.findChild("attributes");
    for (Element pair : (nested == null ? set : nested).children("nvpair")) {
      Element target = references.resolveIdRef(pair);
      String name = pair.get("name", target.get("name", ""));
      @Nullable String value = target.get("value");
      if (name.isEmpty()) {
        throw new MalformedConfigurationException(pair.line(), 0, "<nvpair> without a name");
      }
      if (value != null) {
        result.putIfAbsent(name, new Setting(value, pair.line()));
      }
    }
  }

  /**
   * Reports the parts of an element that the import ignores: its description, and each child
   * element that the caller does not read.
   */
  void reportIgnoredChildren(Element element, String ownerName, String... supportedChildNames)
      throws MalformedConfigurationException {
    Set<String> supported = Set.of(supportedChildNames);
    for (Element child : element.children()) {
      if (child.hasName("utilization")) {
        builder.recordIgnored(
            Effect.OTHER,
            child.line(),
            ownerName + ": utilization",
            "placement by capacity is not supported");
      } else if (!supported.contains(child.name())) {
        builder.recordIgnored(
            Effect.OTHER, child.line(), ownerName + ": <" + child.name() + ">", "unknown element");
      }
    }
    if (element.get("description") != null) {
      builder.recordNotNeeded(
          element.line(), ownerName + ": its description", "write it as a comment");
    }
  }
}
