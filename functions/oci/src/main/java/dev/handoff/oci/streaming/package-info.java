/**
 * Connects the controller to the beacons on Oracle Cloud. Heartbeats arrive through OCI Streaming,
 * and orders and plans go out through Object Storage.
 */
@NullMarked
package dev.handoff.oci.streaming;

import org.jspecify.annotations.NullMarked;
