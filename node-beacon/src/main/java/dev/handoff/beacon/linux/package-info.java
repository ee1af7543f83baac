/** Linux C library calls that Java has no API for. */
@NullMarked
package dev.handoff.beacon.linux;

import org.jspecify.annotations.NullMarked;
