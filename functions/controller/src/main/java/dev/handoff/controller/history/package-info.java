/** Reads what happened from a journal. */
@NullMarked
package dev.handoff.controller.history;

import org.jspecify.annotations.NullMarked;
