/**
 * The interactive lab: a prompt, a live panel and an event log.
 *
 * <p>Start reading at {@code TerminalScreen}.
 */
@NullMarked
package dev.handoff.lab.screen;

import org.jspecify.annotations.NullMarked;
