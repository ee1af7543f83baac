/**
 * Converts {@code keepalived.conf} and the shell scripts that it names. Nothing is executed.
 *
 * <p>Start reading at {@code KeepalivedImport}.
 */
@NullMarked
package dev.handoff.importer.keepalived;

import org.jspecify.annotations.NullMarked;
