/**
 * Implements {@code handoff apply}, which submits a spec and can wait for it to take effect, and
 * {@code handoff spec}, which prints the current spec.
 *
 * <p>Start reading at {@code ApplyCommand}.
 */
@NullMarked
package dev.handoff.commands.apply;

import org.jspecify.annotations.NullMarked;
