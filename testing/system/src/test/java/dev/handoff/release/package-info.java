/** Compares a release's contents with its documents. */
@NullMarked
package dev.handoff.release;

import org.jspecify.annotations.NullMarked;
