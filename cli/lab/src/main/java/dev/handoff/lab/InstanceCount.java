package dev.handoff.lab;

/**
 * The number of nodes that ran a service at once.
 *
 * @param most the maximum of all samples
 * @param now the last sample
 * @param samples the number of samples
 */
public record InstanceCount(int most, int now, long samples) {}
