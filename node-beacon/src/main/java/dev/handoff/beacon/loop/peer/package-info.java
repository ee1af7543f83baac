/**
 * Detects peers that have stopped sending heartbeats. {@code PeerWatch} uses the state store, and
 * {@code PeerLink} uses the direct connection between nodes.
 */
@NullMarked
package dev.handoff.beacon.loop.peer;

import org.jspecify.annotations.NullMarked;
