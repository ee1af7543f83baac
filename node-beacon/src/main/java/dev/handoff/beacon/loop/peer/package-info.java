/** Notices other nodes that have stopped beating, through the store and over the direct link. */
@NullMarked
package dev.handoff.beacon.loop.peer;

import org.jspecify.annotations.NullMarked;
