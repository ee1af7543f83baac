/** Converts a Pacemaker configuration into a cluster spec and reports the outcome for each part. */
@NullMarked
package dev.handoff.pacemaker.importer;

import org.jspecify.annotations.NullMarked;
