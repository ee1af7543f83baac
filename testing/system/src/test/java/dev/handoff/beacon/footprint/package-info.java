/** A benchmark of the beacon's resource usage. */
@NullMarked
package dev.handoff.beacon.footprint;

import org.jspecify.annotations.NullMarked;
