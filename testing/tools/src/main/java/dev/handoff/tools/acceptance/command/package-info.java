/** The command {@code handoff acceptance}. */
@NullMarked
package dev.handoff.tools.acceptance.command;

import org.jspecify.annotations.NullMarked;
