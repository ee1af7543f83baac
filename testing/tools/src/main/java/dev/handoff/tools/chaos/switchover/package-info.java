/**
 * Simulates planned switchovers and tabulates the results. This code is outside the simulation
 * module because it also needs the command line's waiting and status logic.
 */
@NullMarked
package dev.handoff.tools.chaos.switchover;

import org.jspecify.annotations.NullMarked;
