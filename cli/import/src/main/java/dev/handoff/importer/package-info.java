/**
 * Implements {@code handoff import}, which converts a Pacemaker or keepalived configuration into a
 * cluster spec and reports how each part was handled.
 *
 * <p>Start reading at {@code ImportCommand}.
 */
@NullMarked
package dev.handoff.importer;

import org.jspecify.annotations.NullMarked;
