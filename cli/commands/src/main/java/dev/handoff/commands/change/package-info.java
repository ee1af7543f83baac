/**
 * Sends the operator's commands to the controller, and says how far a command got if it fails or is
 * interrupted.
 *
 * <p>Start reading at {@code TrackedChange}.
 */
@NullMarked
package dev.handoff.commands.change;

import org.jspecify.annotations.NullMarked;
