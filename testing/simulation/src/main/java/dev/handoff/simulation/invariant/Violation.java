package dev.handoff.simulation.invariant;

/**
 * A violation of an invariant.
 *
 * @param invariant the name of its checker in internals/invariants.md
 * @param atNanos when, in nanoseconds of virtual time
 */
public record Violation(String invariant, long atNanos, String cluster, String message) {}
