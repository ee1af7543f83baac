/**
 * Simulated nodes. Each runs the production beacon loop with simulated clocks, services and
 * network.
 *
 * <p>Start reading at {@code Machine}.
 */
@NullMarked
package dev.handoff.simulation.node;

import org.jspecify.annotations.NullMarked;
