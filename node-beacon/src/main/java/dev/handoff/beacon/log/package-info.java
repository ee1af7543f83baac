/** Writes what the beacon and its libraries log through SLF4J to standard error. */
@NullMarked
package dev.handoff.beacon.log;

import org.jspecify.annotations.NullMarked;
