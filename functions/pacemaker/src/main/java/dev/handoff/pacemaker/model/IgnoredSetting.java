package dev.handoff.pacemaker.model;

/**
 * Something that a reader met and {@link Configuration} has no place for.
 *
 * @param line of the text, counted from one
 * @param what as the text calls it
 * @param why it has no place, and what takes its place
 * @param subject id of the resource that it belongs to; empty if it belongs to the cluster
 * @param needed false if the cluster behaves the same without it
 */
public record IgnoredSetting(int line, String what, String why, String subject, boolean needed) {}
