/**
 * Builds the alerts that operators receive. This package does no I/O.
 *
 * <p>Start reading at {@code Alerts}.
 */
@NullMarked
package dev.handoff.controller.alert;

import org.jspecify.annotations.NullMarked;
