/**
 * Finds problems that would prevent a failover, and suggests fixes. Pure functions evaluate the
 * data. Nothing is changed.
 */
@NullMarked
package dev.handoff.commands.doctor;

import org.jspecify.annotations.NullMarked;
