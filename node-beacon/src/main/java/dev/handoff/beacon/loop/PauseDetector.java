package dev.handoff.beacon.loop;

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
final class PauseDetector {

  private long limit = limit(BeatSpec.DEFAULT.timeout());

  /** The last wake-up, and the requested next one. */
  private long awake;

  private long expected;

  /** The previous wake-up was late too. */
  private boolean wasLate;

  PauseDetector(long now) {
    awake = now;
    expected = now;
  }

  void follow(Plan plan) {
    Stream<Duration> monitors =
        plan.groups().stream()
            .flatMap(group -> group.services().stream())
            .map(Service::monitors)
            .flatMap(list -> list.stream().map(Monitor::timeout));
    Stream<Duration> probes = plan.probes().stream().map(Probe::timing).map(Probe.Timing::timeout);
    limit =
        limit(
            Stream.concat(Stream.concat(monitors, probes), Stream.of(plan.beat().timeout()))
                .min(Duration::compareTo)
                .orElse(plan.beat().timeout()));
  }

  /**
   * Records a wake-up. After repeated late wake-ups only the certain delay is subtracted, so
   * timeouts still expire.
   */
  Pause wake(long now) {
    long late = now - expected;
    long unwatched = wasLate ? late : now - awake;
    wasLate = late > Nanos.of(Pause.MIN_LENGTH);
    return new Pause(late, unwatched);
  }

  /** Returns whether the pause invalidates all running measurements. */
  boolean isLongPause(Pause pause) {
    return pause.surely() > limit;
  }

  /**
   * Plans the next wake-up.
   *
   * @param wanted when there is something to do
   * @return when to wake, which may be earlier
   */
  long expect(long wanted, long now) {
    awake = now;
    expected = Math.min(wanted, Nanos.after(now, limit / 2));
    return expected;
  }

  private static long limit(Duration timeout) {
    return Math.max(Nanos.of(timeout) / 2, Nanos.of(Pause.MIN_LENGTH));
  }
}
