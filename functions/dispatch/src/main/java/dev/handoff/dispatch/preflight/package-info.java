/**
 * The preflight check, which verifies that the cloud network allows a spec's addresses to move to
 * its nodes. Both clouds use it.
 *
 * <p>Start reading at {@code Preflight}.
 */
@NullMarked
package dev.handoff.dispatch.preflight;

import org.jspecify.annotations.NullMarked;
