/**
 * Decides whether a node may run a group, and gives the reason if it may not. This package does no
 * I/O.
 *
 * <p>Start reading at {@code Eligibility}.
 */
@NullMarked
package dev.handoff.controller.eligibility;

import org.jspecify.annotations.NullMarked;
