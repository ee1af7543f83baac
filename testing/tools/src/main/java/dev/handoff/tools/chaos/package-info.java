/** {@code handoff chaos}. */
@NullMarked
package dev.handoff.tools.chaos;

import org.jspecify.annotations.NullMarked;
