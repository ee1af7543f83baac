/** Seeded fuzzing input for the tests of every module. */
@NullMarked
package dev.handoff.events.fuzz;

import org.jspecify.annotations.NullMarked;
