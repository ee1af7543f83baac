package dev.handoff.beacon.loop.message;

/**
 * The part of a peer's newest beat that shows progress.
 *
 * @param key its key in the store
 */
public record PeerBeat(String key, String boot, long sequence) {}
