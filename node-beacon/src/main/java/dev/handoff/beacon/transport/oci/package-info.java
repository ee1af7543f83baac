/**
 * The beacon's transport on Oracle Cloud. Each node writes heartbeats to its own stream, and reads
 * its orders and plan from Object Storage. An urgent heartbeat also triggers the controller
 * function.
 *
 * <p>Start reading at {@code OciTransport}.
 */
@NullMarked
package dev.handoff.beacon.transport.oci;

import org.jspecify.annotations.NullMarked;
