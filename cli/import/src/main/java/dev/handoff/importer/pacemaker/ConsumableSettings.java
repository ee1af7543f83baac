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

/** Settings that can each be taken once. The rest is reported, so that none is dropped silently. */
final class ConsumableSettings {

  private final String owner;
  private final Map<String, Setting> remaining;

  /**
   * Starts with all settings.
   *
   * @param owner their owner's name in messages
   */
  ConsumableSettings(String owner, Settings settings) {
    this.owner = owner;
    this.remaining = new LinkedHashMap<>(settings.byName());
  }

  @Nullable Setting take(String name) {
    return remaining.remove(name);
  }

  /** Takes the first of the names that is set. */
  @Nullable Setting takeFirst(String... names) {
    for (String name : names) {
      Setting setting = remaining.remove(name);
      if (setting != null) {
        return setting;
      }
    }
    return null;
  }

  /** Takes a setting if it has the given default value. */
  void discardIfEquals(String name, String value) {
    Setting setting = remaining.get(name);
    if (setting != null && setting.value().equalsIgnoreCase(value)) {
      remaining.remove(name);
    }
  }

  /** Reports the rest as not carried over. */
  void reportRemainingAsLeftOut(Remarks remarks, Function<String, String> reasonForName) {
    remaining.forEach((name, setting) ->
        remarks.reportLeftOut(
            setting.line(), describeSetting(name, setting), reasonForName.apply(name)));
    remaining.clear();
  }

  /** Reports the rest as not needed, in one remark. */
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

  /** Takes the settings whose names match, to report them separately. */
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
