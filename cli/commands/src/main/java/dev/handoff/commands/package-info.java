/**
 * The entry point of the {@code handoff} command. The subpackages implement its subcommands.
 *
 * <p>Start reading at {@code Handoff}.
 */
@NullMarked
package dev.handoff.commands;

import org.jspecify.annotations.NullMarked;
