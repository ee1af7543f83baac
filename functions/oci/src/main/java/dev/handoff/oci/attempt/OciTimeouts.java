package dev.handoff.oci.attempt;

import java.time.Duration;

/**
 * Timeouts for OCI operations. The clients set the timeout of a single attempt.
 *
 * @param changeRetryLimit time from the start of a mutating operation to its last attempt
 * @param readRetryLimit the equivalent for a read-only operation
 * @param pollInterval time between two reads of an asynchronous change
 * @param maxEffectDelay for how long the calls of a move may take effect, unless the cloud is slow
 */
public record OciTimeouts(
    Duration changeRetryLimit,
    Duration readRetryLimit,
    Duration pollInterval,
    Duration maxEffectDelay) {

  /**
   * OCI usually responds in well under a second, but takes seconds to move a public IP. Each call
   * carries the ETag that was read, so it can only take effect late if the resource is unchanged.
   * {@code late} covers that case.
   */
  public static final OciTimeouts DEFAULT =
      new OciTimeouts(
          Duration.ofSeconds(8),
          Duration.ofSeconds(4),
          Duration.ofMillis(300),
          Duration.ofSeconds(15));
}
