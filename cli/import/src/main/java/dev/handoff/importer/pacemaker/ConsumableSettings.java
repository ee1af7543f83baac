package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A set of settings from which a converter removes each setting that it handles. The remaining
 * settings are then reported, so that none is dropped silently.
 */
final class ConsumableSettings {

  private final String owner;
  private final Map<String, Setting> remaining;

  /**
   * Creates a set in which no setting has been consumed yet.
   *
   * @param owner the name by which messages refer to the resource or section that has these
   *     settings
   */
  ConsumableSettings(String owner, Settings settings) {
    this.owner = owner;
    this.remaining = new LinkedHashMap<>(settings.byName());
  }

  @Nullable Setting take(String name) {
    return remaining.remove(name);
  }

  /**
   * Removes and returns the setting for the first of these names that is set, or returns null if
   * none is set.
   */
  @Nullable Setting takeFirst(String... names) {
    for (String name : names) {
      Setting setting = remaining.remove(name);
      if (setting != null) {
        return setting;
      }
    }
    return null;
  }

  /** Removes a setting if it has the given value, so that a harmless default is not reported. */
  void discardIfEquals(String name, String value) {
    Setting setting = remaining.get(name);
    if (setting != null && setting.value().equalsIgnoreCase(value)) {
      remaining.remove(name);
    }
  }

  /** Reports each remaining setting as left out of the spec, and removes it. */
  void reportRemainingAsLeftOut(Remarks remarks, Function<String, String> reasonForName) {
    remaining.forEach((name, setting) ->
        remarks.reportLeftOut(
            setting.line(), describeSetting(name, setting), reasonForName.apply(name)));
    remaining.clear();
  }

  /** Reports all remaining settings as not needed in a single remark, and removes them. */
  void reportRemainingAsNotNeeded(Remarks remarks, String reason) {
    if (!remaining.isEmpty()) {
      StringJoiner description = new StringJoiner(" ", owner + ": ", "");
      remaining.forEach((name, setting) ->
          description.add(name + "=" + Quoting.redactOrTruncate(name, setting.value())));
      remarks.reportNotNeeded(
          remaining.values().iterator().next().line(), description.toString(), reason);
      remaining.clear();
    }
  }

  /**
   * Removes and returns the settings whose names match, so that the caller can report them
   * separately.
   */
  ConsumableSettings takeMatching(Predicate<String> nameFilter) {
    Map<String, Setting> taken = new LinkedHashMap<>(remaining);
    taken.keySet().removeIf(nameFilter.negate());
    remaining.keySet().removeAll(taken.keySet());
    return new ConsumableSettings(owner, new Settings(taken));
  }

  private String describeSetting(String name, Setting setting) {
    return owner + ": " + name + "=" + Quoting.redactOrTruncate(name, setting.value());
  }
}
