/**
 * The cluster record, which holds all the state that the controller keeps between evaluations.
 *
 * <p>Start reading at {@code ClusterRecord}.
 */
@NullMarked
package dev.handoff.controller.record;

import org.jspecify.annotations.NullMarked;
