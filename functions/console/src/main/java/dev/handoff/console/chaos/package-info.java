/** {@code handoff chaos}. */
@NullMarked
package dev.handoff.console.chaos;

import org.jspecify.annotations.NullMarked;
