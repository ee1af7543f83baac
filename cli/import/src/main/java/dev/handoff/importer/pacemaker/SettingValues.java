package dev.handoff.importer.pacemaker;

import dev.handoff.events.text.Durations;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Converts Pacemaker's intervals and timeouts into durations that a spec allows, and reports any
 * value that changes.
 */
final class SettingValues {

  private SettingValues() {}

  static Duration parseInterval(String settingName, Setting setting, Remarks remarks)
      throws MalformedConfigurationException {
    Duration interval = Values.parseInterval(settingName, setting);
    if (interval.isNegative() || interval.toDays() > 36_500) {
      throw new MalformedConfigurationException(
          setting.line(), 0, settingName + ": must be from 0 to 36500 days");
    }
    if (!Values.isExactInterval(setting.value())) {
      remarks.reportChanged(
          setting.line(),
          settingName + "=" + Quoting.truncate(setting.value()),
          "Pacemaker reads this as %s, and so does the import; correct the spec if you meant something else"
              .formatted(Durations.format(interval)));
    }
    return interval;
  }

  /** Clamps an interval to the range and formats it for the spec. */
  static String formatClampedInterval(
      Range range, String settingName, Setting setting, Remarks remarks)
      throws MalformedConfigurationException {
    Duration requested = parseInterval(settingName, setting, remarks);
    Duration clamped =
        requested.compareTo(range.min()) < 0
            ? range.min()
            : requested.compareTo(range.max()) > 0 ? range.max() : requested;
    if (!clamped.equals(requested)) {
      remarks.reportChanged(
          setting.line(),
          settingName + "=" + Quoting.truncate(setting.value()),
          "a spec allows from %s to %s: %s"
              .formatted(
                  Durations.format(range.min()),
                  Durations.format(range.max()),
                  Durations.format(clamped)));
    }
    return Durations.format(Duration.ofMillis(clamped.toMillis()));
  }

  /** Returns an operation's timeout, or Pacemaker's default of 20 s if it is absent or zero. */
  static String formatTimeout(String settingName, @Nullable Setting setting, Remarks remarks)
      throws MalformedConfigurationException {
    return setting == null || parseInterval(settingName, setting, remarks).isZero()
        ? "20s"
        : formatClampedInterval(Range.ACTION_RANGE, settingName, setting, remarks);
  }

  /** The minimum and maximum duration that a spec allows for a setting. */
  record Range(Duration min, Duration max) {
    static final Range ACTION_RANGE = new Range(Duration.ofMillis(100), Duration.ofHours(1));
    static final Range MONITOR_RANGE = new Range(Duration.ofMillis(100), Duration.ofHours(24));
    static final Range DAMPENING_RANGE = new Range(Duration.ZERO, Duration.ofHours(1));
    static final Range FAILURE_TIMEOUT_RANGE = new Range(Duration.ZERO, Duration.ofDays(365));
  }
}
