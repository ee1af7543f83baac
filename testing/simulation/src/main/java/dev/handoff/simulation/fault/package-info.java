/** The faults of a simulation, and seeded plans of them. */
@NullMarked
package dev.handoff.simulation.fault;

import org.jspecify.annotations.NullMarked;
