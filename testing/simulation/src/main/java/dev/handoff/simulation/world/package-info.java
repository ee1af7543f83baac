/** Virtual time, seeded randomness and suspendable functions, which make runs reproducible. */
@NullMarked
package dev.handoff.simulation.world;

import org.jspecify.annotations.NullMarked;
