package dev.handoff.lab;

/**
 * The number of nodes that ran a service at once.
 *
 * @param maximum the maximum of all samples
 * @param latest the last sample
 * @param samples the number of samples
 */
public record InstanceCount(int maximum, int latest, long samples) {}
