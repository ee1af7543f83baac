package dev.handoff.simulation.promise;

/**
 * A violation of an invariant.
 *
 * @param promise its number and name in docs/promises.md
 * @param at when, in nanoseconds of virtual time
 */
public record Violation(String promise, long at, String cluster, String words) {}
