/** Help texts and manual pages, rendered from the annotations of the commands. */
@NullMarked
package dev.handoff.ui.help;

import org.jspecify.annotations.NullMarked;
