/** Reads the output of {@code pcs config}. */
@NullMarked
package dev.handoff.pacemaker.pcs;

import org.jspecify.annotations.NullMarked;
