package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Settings of which each is taken once. What nobody has taken in the end is reported, so that
 * nothing can be forgotten.
 */
final class ConsumableSettings {

  private final String owner;
  private final Map<String, Setting> left;

  /**
   * Begins with all settings.
   *
   * @param owner what they belong to, as messages call it
   */
  ConsumableSettings(String owner, Settings settings) {
    this.owner = owner;
    this.left = new LinkedHashMap<>(settings.byName());
  }

  @Nullable Setting take(String name) {
    return left.remove(name);
  }

  /** The first of the names that is there. */
  @Nullable Setting takeFirst(String... names) {
    for (String name : names) {
      Setting setting = left.remove(name);
      if (setting != null) {
        return setting;
      }
    }
    return null;
  }

  /** Takes settings that say nothing that would not hold without them. */
  void takeIf(String name, String value) {
    Setting setting = left.get(name);
    if (setting != null && setting.value().equalsIgnoreCase(value)) {
      left.remove(name);
    }
  }

  /** Reports what is left as lost. */
  void leaveRest(Remarks remarks, Function<String, String> why) {
    left.forEach(
        (name, setting) -> remarks.leftOut(setting.line(), shown(name, setting), why.apply(name)));
    left.clear();
  }

  /** Reports what is left as not needed, in one finding. */
  void dismissRest(Remarks remarks, String why) {
    if (!left.isEmpty()) {
      StringJoiner what = new StringJoiner(" ", owner + ": ", "");
      left.forEach((name, setting) -> what.add(name + "=" + Quoting.shown(name, setting.value())));
      remarks.notNeeded(left.values().iterator().next().line(), what.toString(), why);
      left.clear();
    }
  }

  /** Takes the settings whose names match, for a report of their own. */
  ConsumableSettings takeAll(Predicate<String> names) {
    Map<String, Setting> taken = new LinkedHashMap<>(left);
    taken.keySet().removeIf(names.negate());
    left.keySet().removeAll(taken.keySet());
    return new ConsumableSettings(owner, new Settings(taken));
  }

  private String shown(String name, Setting setting) {
    return owner + ": " + name + "=" + Quoting.shown(name, setting.value());
  }
}
