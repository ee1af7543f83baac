/** What enters and leaves the loop: events, actions, and the values that they carry. */
@NullMarked
package dev.handoff.beacon.loop.message;

import org.jspecify.annotations.NullMarked;
