/**
 * Computes where each group should run, using Pacemaker's scoring rules, and explains the scores.
 * The controller calls it from its {@code selection} package. This package does no I/O.
 *
 * <p>Start reading at {@code Placement}.
 */
@NullMarked
package dev.handoff.placement;

import org.jspecify.annotations.NullMarked;
