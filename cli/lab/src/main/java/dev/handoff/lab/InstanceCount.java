package dev.handoff.lab;

/**
 * The number of nodes that ran a service at the same time, measured by sampling.
 *
 * @param maximum the highest number in any sample
 * @param latest the number in the latest sample
 * @param samples the number of samples taken
 */
public record InstanceCount(int maximum, int latest, long samples) {}
