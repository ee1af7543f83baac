package dev.handoff.aws.ec2;

import java.time.Duration;

/**
 * Timeouts for EC2 calls.
 *
 * @param attemptTimeout the timeout of one attempt, including the time to connect. It is extended
 *     while EC2 is slow
 * @param changeRetryLimit the maximum time from the first attempt of a mutating call to the start
 *     of its last attempt
 * @param readRetryLimit the maximum time from the first attempt of a read to the start of its last
 *     attempt
 * @param maxEffectDelay how long after the start of an address move its calls may still take
 *     effect. It is extended while EC2 is slow
 */
public record Ec2Timeouts(
    Duration attemptTimeout,
    Duration changeRetryLimit,
    Duration readRetryLimit,
    Duration maxEffectDelay) {

  /**
   * The default timeouts. EC2 usually responds in well under a second, and a change takes effect
   * after one to six seconds. The 13 s for an address move allow for a read that times out (3 s),
   * followed by one attempt with the longest timeout (10 s).
   */
  public static final Ec2Timeouts DEFAULT =
      new Ec2Timeouts(
          Duration.ofSeconds(3),
          Duration.ofSeconds(8),
          Duration.ofSeconds(4),
          Duration.ofSeconds(13));
}
