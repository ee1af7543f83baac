package dev.handoff.importer.pacemaker;

import dev.handoff.events.text.Durations;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Parses setting values as Pacemaker does. */
final class SettingValues {

  private SettingValues() {}

  static Duration interval(String what, Setting setting, Remarks remarks)
      throws MalformedConfigurationException {
    Duration interval = Values.interval(what, setting);
    if (interval.isNegative() || interval.toDays() > 36_500) {
      throw new MalformedConfigurationException(
          setting.line(), 0, what + ": must be from 0 to 36500 days");
    }
    if (!Values.isExactInterval(setting.value())) {
      remarks.changed(
          setting.line(),
          what + "=" + Quoting.shortened(setting.value()),
          "Pacemaker reads this as %s, and so does the import; correct the spec if you meant something else"
              .formatted(Durations.format(interval)));
    }
    return interval;
  }

  /** Clamps an interval to the range and formats it for the spec. */
  static String within(Range range, String what, Setting setting, Remarks remarks)
      throws MalformedConfigurationException {
    Duration requested = interval(what, setting, remarks);
    Duration clamped =
        requested.compareTo(range.least()) < 0
            ? range.least()
            : requested.compareTo(range.most()) > 0 ? range.most() : requested;
    if (!clamped.equals(requested)) {
      remarks.changed(
          setting.line(),
          what + "=" + Quoting.shortened(setting.value()),
          "a spec allows from %s to %s: %s"
              .formatted(
                  Durations.format(range.least()),
                  Durations.format(range.most()),
                  Durations.format(clamped)));
    }
    return Durations.format(Duration.ofMillis(clamped.toMillis()));
  }

  /** Returns an operation's timeout, or Pacemaker's default of 20 s if it is absent or zero. */
  static String timeout(String what, @Nullable Setting setting, Remarks remarks)
      throws MalformedConfigurationException {
    return setting == null || interval(what, setting, remarks).isZero()
        ? "20s"
        : within(Range.OF_ACTION, what, setting, remarks);
  }

  /** The shortest and the longest time that a spec allows. */
  record Range(Duration least, Duration most) {
    static final Range OF_ACTION = new Range(Duration.ofMillis(100), Duration.ofHours(1));
    static final Range OF_MONITOR = new Range(Duration.ofMillis(100), Duration.ofHours(24));
    static final Range OF_DAMPENING = new Range(Duration.ZERO, Duration.ofHours(1));
    static final Range OF_FAILURE_TIMEOUT = new Range(Duration.ZERO, Duration.ofDays(365));
  }
}
