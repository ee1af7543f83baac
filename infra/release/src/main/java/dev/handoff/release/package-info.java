/** Builds the packages of the handoff command and collects all files of a release. */
@NullMarked
package dev.handoff.release;

import org.jspecify.annotations.NullMarked;
