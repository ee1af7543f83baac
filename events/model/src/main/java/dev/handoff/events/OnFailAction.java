package dev.handoff.events;

import dev.handoff.events.spec.Monitor.OnFail;

/**
 * The {@code on-fail} action, other than a restart, that a failure has triggered.
 *
 * @param onFail {@code stop}, {@code block} or {@code standby}
 * @param at the node's failure counter right after that failure. The action stays in effect until
 *     the controller has cleared the failures up to this value, after a cleanup or the
 *     failure-timeout
 */
public record OnFailAction(OnFail onFail, long at) {

  /**
   * Returns whether the action is still in effect, because the failure that triggered it has not
   * been cleared.
   *
   * @param forgivenFailures the value of the failure counter up to which the controller has cleared
   *     failures
   */
  public boolean isInEffect(long forgivenFailures) {
    return forgivenFailures < at;
  }
}
