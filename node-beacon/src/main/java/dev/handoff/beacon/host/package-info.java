/**
 * Carries out the beacon loop's actions on the local machine: starts, stops and inspects services,
 * runs monitors and saves failures. All calls block. Decisions belong in the {@code loop} package.
 *
 * <p>Start reading at {@code Host}.
 */
@NullMarked
package dev.handoff.beacon.host;

import org.jspecify.annotations.NullMarked;
