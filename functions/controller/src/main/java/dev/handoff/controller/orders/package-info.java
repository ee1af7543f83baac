/**
 * Builds each node's orders (which groups to run) and plan (its part of the spec). This package
 * does no I/O.
 *
 * <p>Start reading at {@code NodeOrders}.
 */
@NullMarked
package dev.handoff.controller.orders;

import org.jspecify.annotations.NullMarked;
