package dev.handoff.aws.ec2;

import java.time.Duration;

/**
 * Timeouts for EC2 calls.
 *
 * @param attemptTimeout limit for one attempt, including the connect, unless EC2 is slow
 * @param changeRetryLimit limit from the first attempt of a mutating call to the start of its last
 * @param readRetryLimit like {@code changeRetryLimit}, for reads
 * @param maxEffectDelay for how long the calls of a move may take effect, unless EC2 is slow
 */
public record Ec2Timeouts(
    Duration attemptTimeout,
    Duration changeRetryLimit,
    Duration readRetryLimit,
    Duration maxEffectDelay) {

  /**
   * EC2 usually answers in well under a second. A change takes effect after one to six seconds. A
   * move is allowed a read that times out, and then one attempt of the longest kind.
   */
  public static final Ec2Timeouts DEFAULT =
      new Ec2Timeouts(
          Duration.ofSeconds(3),
          Duration.ofSeconds(8),
          Duration.ofSeconds(4),
          Duration.ofSeconds(13));
}
