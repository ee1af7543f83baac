/** Checks of what lies outside this node: probes, and a group's check from outside. */
@NullMarked
package dev.handoff.beacon.loop.probe;

import org.jspecify.annotations.NullMarked;
