/**
 * Verifies planned moves with a dry run and a probation, and records the moves that have failed.
 * This package does no I/O.
 *
 * <p>Start reading at {@code SwitchoverProbation}. {@code SwitchoverGate} lists all stages of a
 * switchover.
 */
@NullMarked
package dev.handoff.controller.switchover;

import org.jspecify.annotations.NullMarked;
