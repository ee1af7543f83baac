/**
 * Decides which instances of a pool (an Auto Scaling group) are cluster nodes, and when their
 * lifecycle hooks may be completed. This package does no I/O.
 *
 * <p>Start reading at {@code Membership}.
 */
@NullMarked
package dev.handoff.controller.pool;

import org.jspecify.annotations.NullMarked;
