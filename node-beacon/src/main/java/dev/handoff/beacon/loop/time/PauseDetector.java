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

  private long limitNanos = limitNanos(BeatSpec.DEFAULT.timeout());

  /** The last wake-up, and the requested next one. */
  private long awakeNanos;

  private long expectedNanos;

  /** The previous wake-up was late too. */
  private boolean wasLate;

  public PauseDetector(long nowNanos) {
    awakeNanos = nowNanos;
    expectedNanos = nowNanos;
  }

  public void configure(Plan plan) {
    Stream<Duration> monitors =
        plan.groups().stream()
            .flatMap(group -> group.services().stream())
            .map(Service::monitors)
            .flatMap(list -> list.stream().map(Monitor::timeout));
    Stream<Duration> probes = plan.probes().stream().map(Probe::timing).map(Probe.Timing::timeout);
    limitNanos =
        limitNanos(
            Stream.concat(Stream.concat(monitors, probes), Stream.of(plan.beat().timeout()))
                .min(Duration::compareTo)
                .orElse(plan.beat().timeout()));
  }

  /**
   * Records a wake-up. After repeated late wake-ups only the certain delay is subtracted, so
   * timeouts still expire.
   */
  public Pause wake(long nowNanos) {
    long lateNanos = nowNanos - expectedNanos;
    long unwatchedNanos = wasLate ? lateNanos : nowNanos - awakeNanos;
    wasLate = lateNanos > Nanos.of(Pause.MIN_LENGTH);
    return new Pause(lateNanos, unwatchedNanos);
  }

  /** Returns whether the pause invalidates all running measurements. */
  public boolean isLongPause(Pause pause) {
    return pause.atLeastNanos() > limitNanos;
  }

  /**
   * Plans the next wake-up.
   *
   * @param wantedNanos when there is something to do
   * @return when to wake, which may be earlier, but is never in the past
   */
  public long expect(long wantedNanos, long nowNanos) {
    awakeNanos = nowNanos;
    // Work that is due at once may name a time long ago. The next wake-up would then look like a
    // pause of that length.
    expectedNanos = Math.clamp(wantedNanos, nowNanos, Nanos.after(nowNanos, limitNanos / 2));
    return expectedNanos;
  }

  private static long limitNanos(Duration timeout) {
    return Math.max(Nanos.of(timeout) / 2, Nanos.of(Pause.MIN_LENGTH));
  }
}
