/**
 * Runs external programs for the beacon. Checks that a command is allowed, sets its environment,
 * captures its output and cleans up leftover processes.
 *
 * <p>Start reading at {@code CommandRun}.
 */
@NullMarked
package dev.handoff.beacon.host.exec;

import org.jspecify.annotations.NullMarked;
