/**
 * The faults that a simulation can inject, and reproducible schedules of those faults.
 *
 * <p>Start reading at {@code FaultKind}.
 */
@NullMarked
package dev.handoff.simulation.fault;

import org.jspecify.annotations.NullMarked;
