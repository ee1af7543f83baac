/** {@code handoff man}. */
@NullMarked
package dev.handoff.console.man;

import org.jspecify.annotations.NullMarked;
