/** Simulated clients that measure the downtime of each address. */
@NullMarked
package dev.handoff.simulation.client;

import org.jspecify.annotations.NullMarked;
