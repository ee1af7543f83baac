/**
 * Schedules the spec's probes ({@code ProbeSet}), and the checks that test a group on another node
 * over the network ({@code OutsideChecks}).
 */
@NullMarked
package dev.handoff.beacon.loop.probe;

import org.jspecify.annotations.NullMarked;
