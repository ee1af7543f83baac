/**
 * The input ({@code Snapshot}) and result ({@code Decision}) of the controller's decision function,
 * and the logic that chooses each group's next step. This package does no I/O.
 *
 * <p>Start reading at {@code GroupSteps}.
 */
@NullMarked
package dev.handoff.controller.decision;

import org.jspecify.annotations.NullMarked;
