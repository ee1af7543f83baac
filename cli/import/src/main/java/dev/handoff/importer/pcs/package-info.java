/** Reads the output of {@code pcs config}. */
@NullMarked
package dev.handoff.importer.pcs;

import org.jspecify.annotations.NullMarked;
