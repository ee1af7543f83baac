/** Background threads that keep blocking work off the thread of the beacon's loop. */
@NullMarked
package dev.handoff.beacon.threads;

import org.jspecify.annotations.NullMarked;
