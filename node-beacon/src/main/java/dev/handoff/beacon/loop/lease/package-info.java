/**
 * Implements self-fencing. A node that loses contact with the cluster may keep running owner-only
 * services for a limited time, called its lease. This package tracks the lease and acts when it
 * expires.
 *
 * <p>Start reading at {@code SelfFencingGuard}.
 */
@NullMarked
package dev.handoff.beacon.loop.lease;

import org.jspecify.annotations.NullMarked;
