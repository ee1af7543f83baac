/** The clients of the simulated addresses, and the seconds that they go without service. */
@NullMarked
package dev.handoff.simulation.client;

import org.jspecify.annotations.NullMarked;
