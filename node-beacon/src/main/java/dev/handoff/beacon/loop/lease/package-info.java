/**
 * Self-fencing: the time for which a node may run exclusive services without hearing from the
 * cluster, and what happens at its end.
 */
@NullMarked
package dev.handoff.beacon.loop.lease;

import org.jspecify.annotations.NullMarked;
