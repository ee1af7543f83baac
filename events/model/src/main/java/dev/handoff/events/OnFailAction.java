package dev.handoff.events;

import dev.handoff.events.spec.Monitor.OnFail;

/**
 * The {@code on-fail} action, other than a restart, that a failure has triggered.
 *
 * @param onFail {@code stop}, {@code block} or {@code standby}
 * @param at the node's failure counter right after that failure. It lasts until the controller has
 *     forgiven that much, by a cleanup or by the failure-timeout
 */
public record OnFailAction(OnFail onFail, long at) {

  /** Whether the action is still in force with so many failures forgiven. */
  public boolean isInEffect(long forgivenFailures) {
    return forgivenFailures < at;
  }
}
