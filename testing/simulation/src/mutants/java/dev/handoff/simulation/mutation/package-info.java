/**
 * Injects known bugs (mutants) into the production code, and checks that a test or the simulation
 * catches each one. See internals/mutants.md.
 */
@NullMarked
package dev.handoff.simulation.mutation;

import org.jspecify.annotations.NullMarked;
