/** Terminal output: colors, tables, line wrapping, times. */
@NullMarked
package dev.handoff.cli.text;

import org.jspecify.annotations.NullMarked;
