/** An installation that SAM deploys: its configuration, and what a stack cannot do by itself. */
@NullMarked
package dev.handoff.commands.stack;

import org.jspecify.annotations.NullMarked;
