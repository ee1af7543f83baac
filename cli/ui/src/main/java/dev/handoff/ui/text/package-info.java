/** Terminal output: colors, tables, line wrapping, times. */
@NullMarked
package dev.handoff.ui.text;

import org.jspecify.annotations.NullMarked;
