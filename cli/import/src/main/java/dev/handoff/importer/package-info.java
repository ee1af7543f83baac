/** Converts a Pacemaker configuration into a cluster spec and reports the outcome for each part. */
@NullMarked
package dev.handoff.importer;

import org.jspecify.annotations.NullMarked;
