/** Reads the output of {@code crm configure show}. */
@NullMarked
package dev.handoff.importer.crm;

import org.jspecify.annotations.NullMarked;
