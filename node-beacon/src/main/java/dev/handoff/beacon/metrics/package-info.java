/** Collects and serves the beacon's metrics. */
@NullMarked
package dev.handoff.beacon.metrics;

import org.jspecify.annotations.NullMarked;
