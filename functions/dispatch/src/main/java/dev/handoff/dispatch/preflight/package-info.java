/** Judges, for both clouds, whether the addresses of a spec can move to its nodes. */
@NullMarked
package dev.handoff.dispatch.preflight;

import org.jspecify.annotations.NullMarked;
