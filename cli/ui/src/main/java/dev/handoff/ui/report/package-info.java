/**
 * Renders reports of the handovers in a cluster's journal (its event history).
 *
 * <p>Start reading at {@code HandoverReport}.
 */
@NullMarked
package dev.handoff.ui.report;

import org.jspecify.annotations.NullMarked;
