/**
 * Journals each group's outages, the times in which the controller cannot tell whether the group is
 * served, and the nodes that it has powered off. It runs after the decision, and changes no
 * decision and no page. This package does no I/O.
 *
 * <p>Start reading at {@code AvailabilityUpdate} or {@code PowerOffs}.
 */
@NullMarked
package dev.handoff.controller.availability;

import org.jspecify.annotations.NullMarked;
