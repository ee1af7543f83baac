/**
 * Chooses each group's next step, by combining the packages {@code handover}, {@code switchover}
 * and {@code adoption}. This package does no I/O.
 *
 * <p>Start reading at {@code GroupSteps}.
 */
@NullMarked
package dev.handoff.controller.steps;

import org.jspecify.annotations.NullMarked;
