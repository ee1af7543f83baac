/** Decides what a beat reports, when it is sent, and when the orders are read between beats. */
@NullMarked
package dev.handoff.beacon.loop.beat;

import org.jspecify.annotations.NullMarked;
