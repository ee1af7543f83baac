/**
 * Runs the controller for one cluster. An evaluation reads the state, calls the decision function
 * and commits the decision. It then calls the cloud, verifies and commits the result, and sends
 * alerts.
 *
 * <p>Start reading at {@code Evaluation}.
 */
@NullMarked
package dev.handoff.controller.evaluation;

import org.jspecify.annotations.NullMarked;
