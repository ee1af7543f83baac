/** Reads the output of {@code crm configure show}. */
@NullMarked
package dev.handoff.pacemaker.crm;

import org.jspecify.annotations.NullMarked;
