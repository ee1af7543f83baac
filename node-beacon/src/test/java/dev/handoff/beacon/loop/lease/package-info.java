@NullMarked
package dev.handoff.beacon.loop.lease;

import org.jspecify.annotations.NullMarked;
