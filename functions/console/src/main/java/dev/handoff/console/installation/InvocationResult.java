package dev.handoff.console.installation;

/** What invoking the function came to. */
public sealed interface InvocationResult {

  /** It answered; the payload is JSON. */
  record Answered(String payload) implements InvocationResult {}

  /**
   * It was not invoked, so nothing has changed.
   *
   * @param forbidden because the caller may not
   */
  record NotInvoked(String why, boolean forbidden) implements InvocationResult {}

  /** It may have been invoked, and may have done some or all of what it was asked for. */
  record Indeterminate(String why) implements InvocationResult {}
}
