@NullMarked
package dev.handoff.beacon.loop.peer;

import org.jspecify.annotations.NullMarked;
