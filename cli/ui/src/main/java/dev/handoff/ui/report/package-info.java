/** Finds handovers in the journal and renders reports of them. */
@NullMarked
package dev.handoff.ui.report;

import org.jspecify.annotations.NullMarked;
