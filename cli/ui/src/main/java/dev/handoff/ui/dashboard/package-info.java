/**
 * The web dashboard. {@code SnapshotPublisher} polls and {@code DashboardServer} serves the
 * browser. The code between them is pure.
 */
@NullMarked
package dev.handoff.ui.dashboard;

import org.jspecify.annotations.NullMarked;
