/**
 * Developer commands that test Handoff itself. They are available through {@code ./handoff} in a
 * source checkout, and are not part of a release.
 *
 * <p>Start reading at {@code Tools}.
 */
@NullMarked
package dev.handoff.tools;

import org.jspecify.annotations.NullMarked;
