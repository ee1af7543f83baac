/** The loop's time, and the detection of pauses in it. */
@NullMarked
package dev.handoff.beacon.loop.time;

import org.jspecify.annotations.NullMarked;
