package dev.handoff.simulation.promise;

/**
 * A violation of an invariant.
 *
 * @param promise its number and name in docs/explanation/guarantees.md
 * @param at when, in nanoseconds of virtual time
 */
public record Violation(String promise, long at, String cluster, String words) {}
