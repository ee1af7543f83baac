/** Runs a command tree. */
@NullMarked
package dev.handoff.ui.run;

import org.jspecify.annotations.NullMarked;
