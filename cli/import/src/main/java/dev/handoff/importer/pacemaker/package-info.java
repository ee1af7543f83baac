/**
 * Converts a parsed Pacemaker configuration into a spec. The parsers are in the sibling packages
 * {@code cib} and {@code crm}.
 *
 * <p>Start reading at {@code PacemakerImport}.
 */
@NullMarked
package dev.handoff.importer.pacemaker;

import org.jspecify.annotations.NullMarked;
