/**
 * Journals each group's outages, and the times in which the controller cannot tell whether the
 * group is served. It runs after the decision, and changes no decision and no page. This package
 * does no I/O.
 *
 * <p>Start reading at {@code AvailabilityUpdate}.
 */
@NullMarked
package dev.handoff.controller.availability;

import org.jspecify.annotations.NullMarked;
