/**
 * The web dashboard. {@code SnapshotPublisher} polls the cluster's state, and {@code
 * DashboardServer} serves it to the browser. The rendering code between them does no I/O.
 */
@NullMarked
package dev.handoff.ui.dashboard;

import org.jspecify.annotations.NullMarked;
