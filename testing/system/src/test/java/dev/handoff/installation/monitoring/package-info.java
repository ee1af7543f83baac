/** Checks that the shipped alarms, queries and filters read what the controller really writes. */
@NullMarked
package dev.handoff.installation.monitoring;

import org.jspecify.annotations.NullMarked;
