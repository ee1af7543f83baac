/**
 * The controller, which decides where each group runs and how it gets there. The decision logic is
 * pure: it does no I/O and reads no clock. The {@code evaluation} package supplies its input and
 * carries out its decisions.
 *
 * <p>Start reading at {@link dev.handoff.controller.Controller}, with internals/failover-path.md as
 * a guide.
 */
@NullMarked
package dev.handoff.controller;

import org.jspecify.annotations.NullMarked;
