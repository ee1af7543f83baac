/**
 * Detects conditions that need an operator's attention, and raises a warning when one persists.
 * This package does no I/O.
 *
 * <p>Start reading at {@code Warnings}.
 */
@NullMarked
package dev.handoff.controller.warning;

import org.jspecify.annotations.NullMarked;
