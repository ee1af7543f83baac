/**
 * Implements {@code handoff simulate}, which runs Handoff's placement on a Pacemaker configuration
 * (CIB). It covers only the features that the controller supports.
 *
 * <p>Start reading at {@code SimulateCommand}.
 */
@NullMarked
package dev.handoff.tools.simulate;

import org.jspecify.annotations.NullMarked;
