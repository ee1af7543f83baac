package dev.handoff.beacon.loop.time;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Detects from a late wake-up that the beacon was paused (stopped, suspended or starved of CPU).
 * Durations that were measured across a pause are invalid.
 *
 * <p>The detector uses the shortest of the monitor, probe and heartbeat timeouts. It wakes the loop
 * four times per timeout, and treats a wake-up that is half a timeout late as a long pause. It thus
 * detects every pause that could cause a false timeout. A shorter pause can still delay a start, a
 * stop or a monitor, so those tasks extend their own deadlines by each {@link Pause}.
 */
public final class PauseDetector {

  private long longPauseThresholdNanos = longPauseThresholdNanos(BeatSpec.DEFAULT.timeout());

  private long lastWakeNanos;

  private long expectedWakeNanos;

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
   * Records a wake-up, and returns how long the beacon may have been paused before it. If the
   * previous wake-up was late too, the result covers only the measured delay. Otherwise repeated
   * pauses could extend a timeout forever.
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
   * Schedules the loop's next wake-up.
   *
   * @param workDueNanos the time at which the next work is due
   * @return the time to wake up, which may be earlier than requested so that pauses are detected,
   *     but is never in the past
   */
  public long scheduleWakeUp(long workDueNanos, long nowNanos) {
    lastWakeNanos = nowNanos;
    // Never schedule a wake-up in the past. Work that is due immediately may have a due time long
    // ago, and the next wake-up would then be mistaken for a long pause.
    expectedWakeNanos =
        Math.clamp(workDueNanos, nowNanos, Nanos.after(nowNanos, longPauseThresholdNanos / 2));
    return expectedWakeNanos;
  }

  private static long longPauseThresholdNanos(Duration timeout) {
    return Math.max(Nanos.of(timeout) / 2, Nanos.of(Pause.MIN_LENGTH));
  }
}
