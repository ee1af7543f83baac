package dev.handoff.tools.simulate;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reads the counts and times of a CIB's status. */
final class Numbers {
  private Numbers() {}

  /** Returns a setting as a whole number, or the default value if the setting is absent. */
  static long read(Settings settings, String name, long defaultValue)
      throws MalformedConfigurationException {
    Setting setting = settings.get(name);
    return setting != null ? Values.parseInteger(name, setting, "not a number") : defaultValue;
  }

  /**
   * Returns the time that an attribute gives in seconds since the epoch, or null if it is absent.
   */
  static @Nullable Instant readTime(Element element, String attribute)
      throws MalformedConfigurationException {
    return element.get(attribute) == null
        ? null
        : Instant.ofEpochSecond(read(element.settings(), attribute, 0));
  }
}
