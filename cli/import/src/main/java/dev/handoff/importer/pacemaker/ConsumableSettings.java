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
  private final Map<String, Setting> left;

  /**
   * Starts with all settings.
   *
   * @param owner their owner's name in messages
   */
  ConsumableSettings(String owner, Settings settings) {
    this.owner = owner;
    this.left = new LinkedHashMap<>(settings.byName());
  }

  @Nullable Setting take(String name) {
    return left.remove(name);
  }

  /** Takes the first of the names that is set. */
  @Nullable Setting takeFirst(String... names) {
    for (String name : names) {
      Setting setting = left.remove(name);
      if (setting != null) {
        return setting;
      }
    }
    return null;
  }

  /** Takes a setting if it has the given default value. */
  void takeIf(String name, String value) {
    Setting setting = left.get(name);
    if (setting != null && setting.value().equalsIgnoreCase(value)) {
      left.remove(name);
    }
  }

  /** Reports the rest as not carried over. */
  void reportRest(Remarks remarks, Function<String, String> why) {
    left.forEach((name, setting) ->
        remarks.leftOut(setting.line(), describe(name, setting), why.apply(name)));
    left.clear();
  }

  /** Reports the rest as not needed, in one remark. */
  void dismissRest(Remarks remarks, String why) {
    if (!left.isEmpty()) {
      StringJoiner what = new StringJoiner(" ", owner + ": ", "");
      left.forEach(
          (name, setting) -> what.add(name + "=" + Quoting.redacted(name, setting.value())));
      remarks.notNeeded(left.values().iterator().next().line(), what.toString(), why);
      left.clear();
    }
  }

  /** Takes the settings whose names match, to report them separately. */
  ConsumableSettings takeAll(Predicate<String> names) {
    Map<String, Setting> taken = new LinkedHashMap<>(left);
    taken.keySet().removeIf(names.negate());
    left.keySet().removeAll(taken.keySet());
    return new ConsumableSettings(owner, new Settings(taken));
  }

  private String describe(String name, Setting setting) {
    return owner + ": " + name + "=" + Quoting.redacted(name, setting.value());
  }
}
