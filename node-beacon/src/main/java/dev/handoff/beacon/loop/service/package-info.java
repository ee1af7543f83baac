/**
 * Starts, monitors, restarts and stops the services of each group.
 *
 * <p>Start reading at {@code ServiceMachine}.
 */
@NullMarked
package dev.handoff.beacon.loop.service;

import org.jspecify.annotations.NullMarked;
