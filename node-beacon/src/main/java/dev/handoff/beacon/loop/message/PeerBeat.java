package dev.handoff.beacon.loop.message;

/**
 * The boot ID and sequence number of a peer's newest heartbeat, which show whether the peer is
 * still sending heartbeats.
 *
 * @param key the peer's key in the state store
 */
public record PeerBeat(String key, String boot, long sequence) {}
