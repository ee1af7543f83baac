/**
 * Simulated implementations of the controller's cloud interfaces, with fault injection. All
 * simulated functions share the cloud's state, but each has its own adapters.
 */
@NullMarked
package dev.handoff.simulation.port;

import org.jspecify.annotations.NullMarked;
