/**
 * Tracks the orders (which groups to run) and the plan (this node's part of the spec) that the
 * beacon has accepted from the controller.
 */
@NullMarked
package dev.handoff.beacon.loop.orders;

import org.jspecify.annotations.NullMarked;
