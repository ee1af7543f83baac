/**
 * Actions on the local machine: starts, stops and inspects services, runs monitors and saves
 * failures. All calls block, and none makes decisions.
 */
@NullMarked
package dev.handoff.beacon.host;

import org.jspecify.annotations.NullMarked;
