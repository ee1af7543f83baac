/**
 * The state machine that moves a group from one owner (active node) to the next. See
 * internals/handover.md. This package does no I/O.
 *
 * <p>Start reading at {@code Handovers}.
 */
@NullMarked
package dev.handoff.controller.handover;

import org.jspecify.annotations.NullMarked;
