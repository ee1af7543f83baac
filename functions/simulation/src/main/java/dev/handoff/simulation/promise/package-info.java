/**
 * The promises of docs/explanation/guarantees.md as checkers of what really happened in a
 * simulation.
 */
@NullMarked
package dev.handoff.simulation.promise;

import org.jspecify.annotations.NullMarked;
