/**
 * The beacon, the agent that runs on every node. It monitors services, sends heartbeats and carries
 * out the controller's orders.
 *
 * <p>The {@code loop} package makes the decisions, {@code host} acts on the machine, and {@code
 * transport} talks to the state store. This package connects them and runs the loop on a single
 * thread.
 *
 * <p>Start reading at {@code BeaconMain}.
 */
@NullMarked
package dev.handoff.beacon;

import org.jspecify.annotations.NullMarked;
