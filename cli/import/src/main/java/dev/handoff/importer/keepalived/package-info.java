/** Converts {@code keepalived.conf} and the shell scripts that it names. Nothing is executed. */
@NullMarked
package dev.handoff.importer.keepalived;

import org.jspecify.annotations.NullMarked;
