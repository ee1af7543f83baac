/** The options of {@code handoff acceptance}. */
@NullMarked
package dev.handoff.console.acceptance.command;

import org.jspecify.annotations.NullMarked;
