/**
 * The messages between nodes, functions, operators and alert receivers: beats, orders, plans,
 * operator commands, journal entries and alerts. Plain values without I/O or clocks.
 */
@NullMarked
package dev.handoff.events;

import org.jspecify.annotations.NullMarked;
