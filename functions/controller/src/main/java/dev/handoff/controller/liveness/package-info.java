/**
 * Decides from the heartbeats which nodes are alive, and records the status that they report. This
 * package does no I/O.
 *
 * <p>Start reading at {@code Liveness}.
 */
@NullMarked
package dev.handoff.controller.liveness;

import org.jspecify.annotations.NullMarked;
