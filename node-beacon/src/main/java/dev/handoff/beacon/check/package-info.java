/** Runs every monitor and probe of this machine's plan once, on demand. */
@NullMarked
package dev.handoff.beacon.check;

import org.jspecify.annotations.NullMarked;
