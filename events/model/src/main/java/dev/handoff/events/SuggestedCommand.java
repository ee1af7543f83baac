package dev.handoff.events;

/**
 * A command line that an alert suggests.
 *
 * @param line as it is typed, without the program's name and the cluster
 * @param does what it does, or when it is the right one
 */
public record SuggestedCommand(String line, String does) {}
