/**
 * The beacon's logic: a single-threaded state machine that takes events and the time and returns
 * actions. It uses no threads, clocks, sockets, processes or random numbers, so a simulation can
 * run years of faults in seconds.
 *
 * <p>Start reading at {@code BeaconLoop}.
 */
@NullMarked
package dev.handoff.beacon.loop;

import org.jspecify.annotations.NullMarked;
