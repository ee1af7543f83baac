package dev.handoff.lab;

/**
 * On how many nodes a service has run at once.
 *
 * @param most the highest number that any look has found
 * @param now what the last look has found
 * @param looks how often all nodes were looked at
 */
public record InstanceCount(int most, int now, long looks) {}
