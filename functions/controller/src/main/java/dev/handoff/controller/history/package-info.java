/**
 * Reconstructs past handovers from a cluster's journal (its event history).
 *
 * <p>Start reading at {@code HandoverFinder}.
 */
@NullMarked
package dev.handoff.controller.history;

import org.jspecify.annotations.NullMarked;
