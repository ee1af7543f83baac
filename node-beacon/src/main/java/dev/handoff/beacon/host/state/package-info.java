/**
 * Saves the beacon's state to disk, so that it can resume after a restart.
 *
 * <p>Start reading at {@code StateDirectory}.
 */
@NullMarked
package dev.handoff.beacon.host.state;

import org.jspecify.annotations.NullMarked;
