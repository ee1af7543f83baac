/**
 * Chooses the owner of a group that may be running where Handoff has not started it: at the group's
 * first start, and at the end of maintenance. This package does no I/O.
 *
 * <p>Start reading at {@code FirstStart} or {@code MaintenanceEnd}.
 */
@NullMarked
package dev.handoff.controller.adoption;

import org.jspecify.annotations.NullMarked;
