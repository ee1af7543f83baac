package dev.handoff.beacon.loop.time;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Detects from a late wake-up that the beacon was paused (stopped, suspended, starved). Durations
 * measured across a pause are invalid.
 *
 * <p>It takes the shortest monitor, probe or peer timeout, wakes every quarter of it, and treats a
 * delay of half of it as a long pause. So it detects every pause that could cause a false timeout.
 * Shorter pauses can still delay a start, stop or monitor run; these subtract each {@link Pause}
 * themselves.
 */
public final class PauseDetector {

  private long longPauseThresholdNanos = longPauseThresholdNanos(BeatSpec.DEFAULT.timeout());

  /** The last wake-up, and the requested next one. */
  private long lastWakeNanos;

  private long expectedWakeNanos;

  /** The previous wake-up was late too. */
  private boolean previousWakeWasLate;

  public PauseDetector(long nowNanos) {
    lastWakeNanos = nowNanos;
    expectedWakeNanos = nowNanos;
  }

  public void configure(Plan plan) {
    Stream<Duration> monitors =
        plan.groups().stream()
            .flatMap(group -> group.services().stream())
            .map(Service::monitors)
            .flatMap(list -> list.stream().map(Monitor::timeout));
    Stream<Duration> probes = plan.probes().stream().map(Probe::timing).map(Probe.Timing::timeout);
    longPauseThresholdNanos =
        longPauseThresholdNanos(
            Stream.concat(Stream.concat(monitors, probes), Stream.of(plan.beat().timeout()))
                .min(Duration::compareTo)
                .orElse(plan.beat().timeout()));
  }

  /**
   * Records a wake-up. After repeated late wake-ups only the certain delay is subtracted, so
   * timeouts still expire.
   */
  public Pause recordWakeUp(long nowNanos) {
    long lateNanos = nowNanos - expectedWakeNanos;
    long maxPauseNanos = previousWakeWasLate ? lateNanos : nowNanos - lastWakeNanos;
    previousWakeWasLate = lateNanos > Nanos.of(Pause.MIN_LENGTH);
    return new Pause(lateNanos, maxPauseNanos);
  }

  /** Returns whether the pause invalidates all running measurements. */
  public boolean isLongPause(Pause pause) {
    return pause.atLeastNanos() > longPauseThresholdNanos;
  }

  /**
   * Plans the next wake-up.
   *
   * @param workDueNanos when there is something to do
   * @return when to wake, which may be earlier, but is never in the past
   */
  public long scheduleWakeUp(long workDueNanos, long nowNanos) {
    lastWakeNanos = nowNanos;
    // Work that is due at once may name a time long ago. The next wake-up would then look like a
    // pause of that length.
    expectedWakeNanos =
        Math.clamp(workDueNanos, nowNanos, Nanos.after(nowNanos, longPauseThresholdNanos / 2));
    return expectedWakeNanos;
  }

  private static long longPauseThresholdNanos(Duration timeout) {
    return Math.max(Nanos.of(timeout) / 2, Nanos.of(Pause.MIN_LENGTH));
  }
}
