/** The spec that an import writes, and its remarks. The imports of both tools use it. */
@NullMarked
package dev.handoff.importer.draft;

import org.jspecify.annotations.NullMarked;
