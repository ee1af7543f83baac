/** The orders and the plan that this node follows. */
@NullMarked
package dev.handoff.beacon.loop.orders;

import org.jspecify.annotations.NullMarked;
