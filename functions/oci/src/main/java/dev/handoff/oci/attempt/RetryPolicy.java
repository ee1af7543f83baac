package dev.handoff.oci.attempt;

import dev.handoff.controller.port.Time;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Begins pieces of work, each with a deadline of its own. */
public final class RetryPolicy {

  private final OciTimeouts limits;
  private final Time time;

  public RetryPolicy(OciTimeouts limits, Time time) {
    this.limits = limits;
    this.time = time;
  }

  /**
   * Work that changes something.
   *
   * @param current asked before each attempt of a change; false ends the work
   */
  public RetryScope changing(BooleanSupplier current) {
    return new RetryScope(time, limits.change(), current, random());
  }

  /** Work that is done for what it reads. */
  public RetryScope reading() {
    return new RetryScope(time, limits.read(), RetryPolicy::mayNotChange, random());
  }

  /** Reads with one attempt each, for a caller that can do without the answer. */
  public RetryScope glancing() {
    return new RetryScope(time, Duration.ZERO, RetryPolicy::mayNotChange, random());
  }

  /** How long to pause between two looks at a change that goes on by itself. */
  public Duration look() {
    return limits.look();
  }

  private static boolean mayNotChange() {
    throw new IllegalStateException("this work was to read only");
  }

  private static RandomGenerator random() {
    return ThreadLocalRandom.current();
  }
}
