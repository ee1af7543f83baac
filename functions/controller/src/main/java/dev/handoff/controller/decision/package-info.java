/** The decision of one evaluation: maps what was read to what must be committed. Pure. */
@NullMarked
package dev.handoff.controller.decision;

import org.jspecify.annotations.NullMarked;
