/**
 * The output of a Pacemaker or keepalived import: a draft spec, and remarks for the operator to
 * review. The {@code init} command also uses {@code KnownServer}, {@code LinkDraft} and {@code
 * AllowEntries}.
 *
 * <p>Start reading at {@code ImportResult}.
 */
@NullMarked
package dev.handoff.importer.draft;

import org.jspecify.annotations.NullMarked;
