package dev.handoff.pacemaker.model;

/**
 * A part of the input that {@link Configuration} cannot represent.
 *
 * @param line 1-based line number
 * @param what its name in the input
 * @param why the reason, and its replacement
 * @param subject id of its resource; empty if it belongs to the cluster
 * @param needed false if the cluster behaves the same without it
 */
public record IgnoredSetting(int line, String what, String why, String subject, boolean needed) {}
