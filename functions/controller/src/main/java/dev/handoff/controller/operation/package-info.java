/**
 * Applies operator commands, such as move and standby, to the cluster record. This package does no
 * I/O.
 *
 * <p>Start reading at {@code Operations}.
 */
@NullMarked
package dev.handoff.controller.operation;

import org.jspecify.annotations.NullMarked;
