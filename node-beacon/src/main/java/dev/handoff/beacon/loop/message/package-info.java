/**
 * The inputs ({@code Event}) and outputs ({@code Action}) of the beacon's loop, and the values that
 * they carry.
 */
@NullMarked
package dev.handoff.beacon.loop.message;

import org.jspecify.annotations.NullMarked;
