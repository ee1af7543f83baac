@NullMarked
package dev.handoff.beacon.loop.probe;

import org.jspecify.annotations.NullMarked;
