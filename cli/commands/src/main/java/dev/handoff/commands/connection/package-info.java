/**
 * Selects the lab or installation that a command talks to.
 *
 * <p>Start reading at {@code TargetOptions}.
 */
@NullMarked
package dev.handoff.commands.connection;

import org.jspecify.annotations.NullMarked;
