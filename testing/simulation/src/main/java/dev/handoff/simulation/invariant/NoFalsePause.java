package dev.handoff.simulation.invariant;

import dev.handoff.events.text.Durations;
import java.time.Duration;

/**
 * Guarantee 13: a beacon reports a pause only when it resumes from one, and not as longer than it
 * was. A beacon that believes in a pause discards its checks and extends its timeouts.
 */
final class NoFalsePause implements Invariant {

  private static final String REPORT = "this beacon was paused for ";

  /** A drifting clock measures a pause, and the wait before it, wrong by up to a twentieth. */
  private static final int DRIFT_DIVISOR = 20;

  @Override
  public String name() {
    return "no-false-pause";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    if (fact instanceof Fact.MachineLogged logged && logged.message().startsWith(REPORT)) {
      Duration reported = Durations.parse(logged.message().substring(REPORT.length()));
      Duration real =
          Duration.ofNanos(
              truth.node(logged.node()).beaconPaused().justEndedAfterNanos(violations.nowNanos()));
      Duration error = real.plus(truth.spec().beat().timeout()).dividedBy(DRIFT_DIVISOR);
      if (reported == null || real.isZero() || reported.compareTo(real.plus(error)) > 0) {
        violations.report(
            "%s logs '%s' after a pause of %s"
                .formatted(logged.node(), logged.message(), Durations.format(real)));
      }
    }
  }
}
