/** Represents time in the beacon's loop, and detects when the beacon has been paused. */
@NullMarked
package dev.handoff.beacon.loop.time;

import org.jspecify.annotations.NullMarked;
