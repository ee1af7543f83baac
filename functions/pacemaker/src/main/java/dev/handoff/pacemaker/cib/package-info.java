/** Reads CIB XML. */
@NullMarked
package dev.handoff.pacemaker.cib;

import org.jspecify.annotations.NullMarked;
