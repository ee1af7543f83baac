/** The commands that test Handoff itself. They run in a clone and are not installed. */
@NullMarked
package dev.handoff.tools;

import org.jspecify.annotations.NullMarked;
