/**
 * The engine behind {@code handoff chaos}. For each random seed, it simulates a cluster under
 * faults and checks the run against Handoff's guarantees.
 *
 * <p>Start reading at {@code Chaos}.
 */
@NullMarked
package dev.handoff.simulation.chaos;

import org.jspecify.annotations.NullMarked;
