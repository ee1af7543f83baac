/** The table of switchovers. It needs both the simulation and the command's waits and status. */
@NullMarked
package dev.handoff.tools.chaos.switchover;

import org.jspecify.annotations.NullMarked;
