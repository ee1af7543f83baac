/** Starts, monitors, restarts and stops the services of each group. */
@NullMarked
package dev.handoff.beacon.loop.service;

import org.jspecify.annotations.NullMarked;
