/** The files with which a restarted beacon continues where the last one ended. */
@NullMarked
package dev.handoff.beacon.host.state;

import org.jspecify.annotations.NullMarked;
