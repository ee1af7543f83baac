package dev.handoff.oci.streaming;

import java.time.Instant;

/**
 * A message that was read from an OCI stream.
 *
 * @param offset the message's position in the partition
 * @param arrivedAt the time at which the message arrived, by the Streaming service's clock
 */
record Message(long offset, Instant arrivedAt, String text) {}
