/**
 * Implements {@code handoff drill}, which tests failover on a running cluster.
 *
 * <p>Start reading at {@code DrillCommand}.
 */
@NullMarked
package dev.handoff.commands.drill;

import org.jspecify.annotations.NullMarked;
