/**
 * Explains why a group runs on its current node, and what would make it move. This package does no
 * I/O.
 *
 * <p>Start reading at {@code Explain}.
 */
@NullMarked
package dev.handoff.controller.explain;

import org.jspecify.annotations.NullMarked;
