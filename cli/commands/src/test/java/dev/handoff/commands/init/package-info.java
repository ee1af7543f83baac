/** Tests of {@code handoff init}. */
@NullMarked
package dev.handoff.commands.init;

import org.jspecify.annotations.NullMarked;
