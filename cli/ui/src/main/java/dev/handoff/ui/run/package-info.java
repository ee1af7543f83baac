/** Parses the command line with picocli and runs the selected subcommand. */
@NullMarked
package dev.handoff.ui.run;

import org.jspecify.annotations.NullMarked;
