/** Runs a command tree. */
@NullMarked
package dev.handoff.cli.run;

import org.jspecify.annotations.NullMarked;
