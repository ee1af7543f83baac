package dev.handoff.simulation.invariant;

/**
 * A violation of an invariant.
 *
 * @param invariant the name of its checker in docs/explanation/guarantees.md
 * @param at when, in nanoseconds of virtual time
 */
public record Violation(String invariant, long at, String cluster, String words) {}
