package dev.handoff.importer.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Name/value pairs with their line numbers, in input order. */
public record Settings(Map<String, Setting> byName) {

  public static final Settings NONE = new Settings(Map.of());

  /** A value and its line number. */
  public record Setting(String value, int line) {}

  public Settings {
    byName = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(byName));
  }

  /** Creates settings that are all on one line. */
  public static Settings of(Map<String, String> values, int line) {
    Map<String, Setting> byName = new LinkedHashMap<>();
    values.forEach((name, value) -> byName.put(name, new Setting(value, line)));
    return new Settings(byName);
  }

  public @Nullable Setting get(String name) {
    return byName.get(name);
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  /**
   * Returns a copy of these settings in which missing names are filled in from the given defaults.
   */
  public Settings withDefaults(Settings defaults) {
    Map<String, Setting> merged = new LinkedHashMap<>(byName);
    defaults.byName.forEach(merged::putIfAbsent);
    return new Settings(merged);
  }

  /** Returns a setting's value, or the default value if the setting is absent. */
  public String value(String name, String defaultValue) {
    Setting setting = byName.get(name);
    return setting == null ? defaultValue : setting.value();
  }

  /** Returns whether a setting is one of Pacemaker's spellings of true. */
  public boolean isTrue(String name) {
    return Values.isTrue(value(name, ""));
  }

  /**
   * Returns a setting as a boolean, or the default value if the setting is absent.
   *
   * @throws MalformedConfigurationException if the value is neither true nor false
   */
  public boolean booleanValue(String name, boolean defaultValue)
      throws MalformedConfigurationException {
    Setting setting = get(name);
    return setting != null ? Values.parseBoolean(name, setting) : defaultValue;
  }

  /** Returns these settings except the named ones. */
  public Settings without(String... names) {
    Map<String, Setting> rest = new LinkedHashMap<>(byName);
    List.of(names).forEach(rest::remove);
    return new Settings(rest);
  }

  /** Returns the values in a new, mutable map that is sorted by name. */
  public Map<String, String> values() {
    Map<String, String> values = new TreeMap<>();
    byName.forEach((name, setting) -> values.put(name, setting.value()));
    return values;
  }
}
