/**
 * The guarantees of internals/invariants.md as checkers of what really happened in a simulation.
 */
@NullMarked
package dev.handoff.simulation.invariant;

import org.jspecify.annotations.NullMarked;
