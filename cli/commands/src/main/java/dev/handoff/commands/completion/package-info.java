/** Implements {@code handoff completion}, which provides tab completion for shells. */
@NullMarked
package dev.handoff.commands.completion;

import org.jspecify.annotations.NullMarked;
