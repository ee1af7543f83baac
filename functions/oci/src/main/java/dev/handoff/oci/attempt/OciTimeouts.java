package dev.handoff.oci.attempt;

import java.time.Duration;

/**
 * Timeouts for OCI operations. The timeout of a single attempt is set on the SDK clients.
 *
 * @param changeRetryLimit the maximum time from the start of a mutating operation to its last
 *     attempt
 * @param readRetryLimit the maximum time from the start of a read-only operation to its last
 *     attempt
 * @param pollInterval the time between two reads while waiting for an asynchronous change
 * @param maxEffectDelay how long after the start of an address move its calls may still take
 *     effect. It is extended while OCI is slow
 */
public record OciTimeouts(
    Duration changeRetryLimit,
    Duration readRetryLimit,
    Duration pollInterval,
    Duration maxEffectDelay) {

  /**
   * The default timeouts. OCI usually responds in well under a second, but takes seconds to move a
   * public IP. Each update is conditional on an ETag, so a delayed update can take effect only if
   * the resource has not changed since it was read. {@link #maxEffectDelay} allows for such a
   * delayed update.
   */
  public static final OciTimeouts DEFAULT =
      new OciTimeouts(
          Duration.ofSeconds(8),
          Duration.ofSeconds(4),
          Duration.ofMillis(300),
          Duration.ofSeconds(15));

  /** Returns a copy with which each read is attempted only once. */
  public OciTimeouts withoutReadRetries() {
    return new OciTimeouts(changeRetryLimit, Duration.ZERO, pollInterval, maxEffectDelay);
  }
}
