/** {@code handoff chaos}: runs a simulation for each seed, and checks its history. */
@NullMarked
package dev.handoff.simulation.chaos;

import org.jspecify.annotations.NullMarked;
