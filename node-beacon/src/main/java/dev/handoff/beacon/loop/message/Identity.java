package dev.handoff.beacon.loop.message;

/**
 * Identifies this beacon's node.
 *
 * @param boot the machine's boot ID, which never changes while the loop runs
 */
public record Identity(String cluster, String node, String boot) {}
