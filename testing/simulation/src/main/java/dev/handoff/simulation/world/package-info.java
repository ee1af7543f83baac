/**
 * Virtual time, seeded randomness and suspendable functions, which make runs reproducible.
 *
 * <p>Start reading at {@code EventQueue}.
 */
@NullMarked
package dev.handoff.simulation.world;

import org.jspecify.annotations.NullMarked;
