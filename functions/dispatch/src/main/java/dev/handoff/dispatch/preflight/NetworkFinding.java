package dev.handoff.dispatch.preflight;

import org.jspecify.annotations.Nullable;

/**
 * A network problem that an operator should know about before an address must move.
 *
 * @param problem the problem and its location
 * @param remedy the fix, as a command if possible
 * @param culprit the ID or address in the spec that is certainly wrong, or null if the spec may be
 *     right
 */
public record NetworkFinding(
    Severity severity, String problem, String remedy, @Nullable String culprit) {

  /** How seriously a finding affects failovers. */
  public enum Severity {
    /** A failover to one of the nodes would not work. */
    FAIL,
    /** The address can move, but there is a caveat. */
    WARN
  }

  /** Returns a definite error in a spec. {@code apply} rejects a spec that introduces one. */
  public static NetworkFinding specError(String culprit, String problem, String remedy) {
    return new NetworkFinding(Severity.FAIL, problem, remedy, culprit);
  }

  /**
   * Returns a finding that would break a failover, but that the operator can still fix in the cloud
   * after applying the spec.
   */
  public static NetworkFinding fail(String problem, String remedy) {
    return new NetworkFinding(Severity.FAIL, problem, remedy, null);
  }

  public static NetworkFinding warn(String problem, String remedy) {
    return new NetworkFinding(Severity.WARN, problem, remedy, null);
  }

  /** Returns the warning about a node that accepts the first version of the metadata service. */
  public static NetworkFinding imdsV1Warning(String node, String fixCommand) {
    return warn(
        node
            + " accepts IMDSv1, so one forged request through its proxy or application can leak its credentials",
        "if no program there needs it, turn it off: " + fixCommand);
  }
}
