/**
 * Implements {@code handoff chaos}, the command line of the fault simulation in {@code
 * testing/simulation}.
 */
@NullMarked
package dev.handoff.tools.chaos;

import org.jspecify.annotations.NullMarked;
