/**
 * Help texts and manual pages, rendered from the annotations of the commands.
 *
 * <p>Start reading at {@code HelpPage}.
 */
@NullMarked
package dev.handoff.ui.help;

import org.jspecify.annotations.NullMarked;
