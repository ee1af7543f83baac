/** The beacon's configuration: its identity and its store. */
@NullMarked
package dev.handoff.beacon.config;

import org.jspecify.annotations.NullMarked;
