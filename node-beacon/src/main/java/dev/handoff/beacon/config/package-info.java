/**
 * Reads the beacon's local configuration, including the node's identity and how to reach the state
 * store.
 *
 * <p>Start reading at {@code BeaconConfig}.
 */
@NullMarked
package dev.handoff.beacon.config;

import org.jspecify.annotations.NullMarked;
