package dev.handoff.simulation.replay;

import dev.handoff.simulation.port.Cloud;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Maps virtual time to the journal's time. The two are realigned when idle time is skipped, or when
 * the replay waits for the simulation.
 */
final class Calendar {

  /** Journal times by virtual time, in nanoseconds since the start. */
  private final NavigableMap<Long, Instant> settings = new TreeMap<>();

  /** Sets the clocks for the first time. */
  Calendar(Instant beginning) {
    settings.put(0L, beginning);
  }

  /** Aligns a virtual time with a journal time. */
  void set(long virtualTimeNanos, Instant recorded) {
    settings.put(virtualTimeNanos, recorded);
  }

  /** Returns how far the simulation's clock is behind the journal's at the start. */
  Duration shift() {
    return Duration.between(Cloud.BEGINNING, settings.firstEntry().getValue());
  }

  /** Converts a journal time to virtual nanoseconds, by the current alignment. */
  long virtualTimeNanos(Instant recorded) {
    Map.Entry<Long, Instant> last = settings.lastEntry();
    return Math.max(0, last.getKey() + Duration.between(last.getValue(), recorded).toNanos());
  }

  /** Converts a virtual time to the journal's time. The result never goes back. */
  Instant recorded(Instant virtualTime) {
    long nanos = Duration.between(Cloud.BEGINNING, virtualTime).toNanos();
    Map.Entry<Long, Instant> setting = settings.floorEntry(Math.max(0, nanos));
    Instant recorded = setting.getValue().plusNanos(nanos - setting.getKey());
    Map.Entry<Long, Instant> next = settings.higherEntry(setting.getKey());
    return next == null || recorded.isBefore(next.getValue())
        ? recorded
        : next.getValue().minusNanos(1);
  }
}
