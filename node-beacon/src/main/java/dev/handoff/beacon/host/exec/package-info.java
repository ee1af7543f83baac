/**
 * Runs programs and ends them: allowed commands, their environment and output, and the processes
 * that they leave.
 */
@NullMarked
package dev.handoff.beacon.host.exec;

import org.jspecify.annotations.NullMarked;
