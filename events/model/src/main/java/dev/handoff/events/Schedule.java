package dev.handoff.events;

import java.time.Duration;

/**
 * The schedule on which the controller evaluates every cluster, and the times that follow from it.
 * A quiet cluster has no other evaluations, so it notices that a time has passed only at a run.
 */
public final class Schedule {

  /** The time between two runs. The installation's templates set the same. */
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  /** A delay that begins in one run, and has ended in the next, even if that is a little early. */
  public static final Duration UNTIL_NEXT_RUN = INTERVAL.minusSeconds(10);

  /** A time that includes a run. */
  public static final Duration ONE_RUN = INTERVAL.plusSeconds(30);

  /** A time that includes two runs. */
  public static final Duration TWO_RUNS = INTERVAL.multipliedBy(2).plusSeconds(10);

  private Schedule() {}
}
