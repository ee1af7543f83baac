/**
 * Reconstructs past handovers and outages from a cluster's journal (its event history).
 *
 * <p>Start reading at {@code HandoverFinder} or {@code Interruptions}.
 */
@NullMarked
package dev.handoff.controller.history;

import org.jspecify.annotations.NullMarked;
