package dev.handoff.pacemaker.model;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Name/value pairs with their line numbers, in input order. */
public record Settings(Map<String, Setting> byName) {

  public static final Settings NONE = new Settings(Map.of());

  /** A value and its line number. */
  public record Setting(String value, int line) {}

  public Settings {
    byName = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(byName));
  }

  public @Nullable Setting get(String name) {
    return byName.get(name);
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  /** Returns these settings with the others as defaults. */
  public Settings orElse(Settings others) {
    Map<String, Setting> both = new LinkedHashMap<>(byName);
    others.byName.forEach(both::putIfAbsent);
    return new Settings(both);
  }

  /** Returns a setting's value, or {@code otherwise} if it is not set. */
  public String value(String name, String otherwise) {
    Setting setting = byName.get(name);
    return setting == null ? otherwise : setting.value();
  }

  /** Returns whether a setting is one of Pacemaker's spellings of true. */
  public boolean isTrue(String name) {
    return value(name, "").matches("(?i)true|on|yes|y|1");
  }
}
