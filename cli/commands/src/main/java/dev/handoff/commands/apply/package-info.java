/** Applies a spec, waits for its effect, and prints the live one. */
@NullMarked
package dev.handoff.commands.apply;

import org.jspecify.annotations.NullMarked;
