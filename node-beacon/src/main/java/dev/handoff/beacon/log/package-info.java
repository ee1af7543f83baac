/** An SLF4J backend that writes the log of the beacon and its libraries to standard error. */
@NullMarked
package dev.handoff.beacon.log;

import org.jspecify.annotations.NullMarked;
