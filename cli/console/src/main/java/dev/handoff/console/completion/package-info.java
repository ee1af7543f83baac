/** {@code handoff completion}. */
@NullMarked
package dev.handoff.console.completion;

import org.jspecify.annotations.NullMarked;
