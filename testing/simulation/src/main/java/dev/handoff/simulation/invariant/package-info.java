/**
 * Checks the guarantees in internals/invariants.md against what actually happened in a simulation,
 * independently of the controller's own state.
 */
@NullMarked
package dev.handoff.simulation.invariant;

import org.jspecify.annotations.NullMarked;
