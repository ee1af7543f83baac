/**
 * Works out what a new spec changes, and applies the changes in an order that never runs a service
 * twice. This package does no I/O.
 *
 * <p>Start reading at {@code SpecSteps}.
 */
@NullMarked
package dev.handoff.controller.change;

import org.jspecify.annotations.NullMarked;
