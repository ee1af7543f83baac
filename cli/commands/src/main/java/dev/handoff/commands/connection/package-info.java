/** Selects the lab or installation that a command talks to. */
@NullMarked
package dev.handoff.commands.connection;

import org.jspecify.annotations.NullMarked;
