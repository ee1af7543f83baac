/** Reads CIB XML. */
@NullMarked
package dev.handoff.importer.cib;

import org.jspecify.annotations.NullMarked;
