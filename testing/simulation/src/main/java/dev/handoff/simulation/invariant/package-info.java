/**
 * The guarantees of docs/engineering/invariants.md as checkers of what really happened in a
 * simulation.
 */
@NullMarked
package dev.handoff.simulation.invariant;

import org.jspecify.annotations.NullMarked;
