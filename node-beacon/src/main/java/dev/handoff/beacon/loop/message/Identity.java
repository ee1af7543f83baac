package dev.handoff.beacon.loop.message;

/**
 * Identifies this beacon's node.
 *
 * @param boot id of the machine's boot; the loop never outlives it
 */
public record Identity(String cluster, String node, String boot) {}
