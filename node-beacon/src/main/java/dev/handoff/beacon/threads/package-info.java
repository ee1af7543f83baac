/** The threads for blocking work. */
@NullMarked
package dev.handoff.beacon.threads;

import org.jspecify.annotations.NullMarked;
