/**
 * Chooses the node for each group and explains the choice. It calls the placement module for the
 * scores, and adds rules such as the move limit. This package does no I/O.
 *
 * <p>Start reading at {@code TargetSelection}.
 */
@NullMarked
package dev.handoff.controller.selection;

import org.jspecify.annotations.NullMarked;
