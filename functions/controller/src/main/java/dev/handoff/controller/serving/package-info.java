/**
 * Determines whether a group is serving clients. The status and the {@code group-down} warning are
 * based on the result. This package does no I/O.
 *
 * <p>Start reading at {@code Serving}.
 */
@NullMarked
package dev.handoff.controller.serving;

import org.jspecify.annotations.NullMarked;
