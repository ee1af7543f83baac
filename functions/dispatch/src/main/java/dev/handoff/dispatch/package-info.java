/**
 * Handles invocations of the controller function. This layer sits between each cloud's entry point
 * and the controller, and is the same on every cloud.
 *
 * <p>Start reading at {@code Dispatcher}.
 */
@NullMarked
package dev.handoff.dispatch;

import org.jspecify.annotations.NullMarked;
