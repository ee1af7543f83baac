/**
 * Decides what each heartbeat reports, when to send it, and when to poll for orders between
 * heartbeats.
 *
 * <p>Start reading at {@code BeatScheduler}.
 */
@NullMarked
package dev.handoff.beacon.loop.beat;

import org.jspecify.annotations.NullMarked;
