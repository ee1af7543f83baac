/** Converts a Pacemaker configuration, however it was read, into a spec. */
@NullMarked
package dev.handoff.importer.pacemaker;

import org.jspecify.annotations.NullMarked;
