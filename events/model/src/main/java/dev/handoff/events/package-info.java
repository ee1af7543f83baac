/**
 * The messages that Handoff's components exchange, as plain values without I/O or clocks.
 *
 * <p>A node sends heartbeats, which carry its status. The controller sends each node a plan (the
 * node's part of the spec) and orders (which groups to run). Operator commands, journal entries and
 * alerts are also defined here.
 *
 * <p>Start reading at {@code Beat}.
 */
@NullMarked
package dev.handoff.events;

import org.jspecify.annotations.NullMarked;
