/** {@code handoff completion}. */
@NullMarked
package dev.handoff.commands.completion;

import org.jspecify.annotations.NullMarked;
