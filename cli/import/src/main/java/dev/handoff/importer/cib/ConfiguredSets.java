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

/** Sets of name/value pairs as they were configured. */
final class ConfiguredSets {

  private final References references;
  private final ConfigurationBuilder builder;

  ConfiguredSets(References references, ConfigurationBuilder builder) {
    this.references = references;
    this.builder = builder;
  }

  /** Merges all sets with this name. The higher score wins, then the later set. */
  Settings settings(Element parent, String setName) throws MalformedConfigurationException {
    List<Element> sets = new ArrayList<>();
    Map<Element, Integer> ranks = new LinkedHashMap<>();
    for (Element child : parent.children(setName)) {
      Element set = references.resolve(child);
      if (set.child("rule") == null) {
        sets.addFirst(set);
        ranks.put(set, rank(set));
      } else {
        Map<String, Setting> pairs = new LinkedHashMap<>();
        collect(set, pairs);
        Effect effect = parent.is("op_defaults") ? Effect.OPERATIONS : Effect.PLACEMENT;
        builder.conditional(effect, child.line(), pairs.keySet());
      }
    }

    sets.sort(Comparator.comparingInt((Element set) -> -ranks.getOrDefault(set, 0)));
    Map<String, Setting> settings = new LinkedHashMap<>();
    for (Element set : sets) {
      collect(set, settings);
    }
    return new Settings(settings);
  }

  private static int rank(Element set) throws MalformedConfigurationException {
    // This set overrides all other sets of cluster properties.
    if ("cib-bootstrap-options".equals(set.get("id"))) {
      return Integer.MAX_VALUE;
    }
    return Values.score(set.name(), set.settings().get("score")).value();
  }

  private void collect(Element set, Map<String, Setting> into)
      throws MalformedConfigurationException {
    Element nested = set.child("attributes");
    for (Element pair : (nested == null ? set : nested).children("nvpair")) {
      Element target = references.resolve(pair);
      String name = pair.get("name", target.get("name", ""));
      @Nullable String value = target.get("value");
      if (name.isEmpty()) {
        throw new MalformedConfigurationException(pair.line(), 0, "<nvpair> without a name");
      }
      if (value != null) {
        into.putIfAbsent(name, new Setting(value, pair.line()));
      }
    }
  }

  /** Reports the children that are not read. */
  void reportOthers(Element element, String what, String... read)
      throws MalformedConfigurationException {
    Set<String> known = Set.of(read);
    for (Element child : element.children()) {
      if (child.is("utilization")) {
        builder.ignored(
            Effect.OTHER,
            child.line(),
            what + ": utilization",
            "placement by capacity is not supported");
      } else if (!known.contains(child.name())) {
        builder.ignored(
            Effect.OTHER, child.line(), what + ": <" + child.name() + ">", "unknown element");
      }
    }
    if (element.get("description") != null) {
      builder.notNeeded(element.line(), what + ": its description", "write it as a comment");
    }
  }
}
