package dev.handoff.dispatch.preflight;

import org.jspecify.annotations.Nullable;

/**
 * A network problem that an operator should know about before an address must move.
 *
 * @param what the problem and its location
 * @param remedy the fix, as a command if possible
 * @param culprit the ID or address in the spec that is certainly wrong; null: the spec may be right
 */
public record NetworkFinding(
    Severity weight, String what, String remedy, @Nullable String culprit) {

  /** Severity. */
  public enum Severity {
    /** A failover to one of the nodes would not work. */
    FAIL,
    /** The address can move, but there is a caveat. */
    WARN
  }

  /** Returns a definite error in a spec. {@code apply} rejects a spec that introduces one. */
  public static NetworkFinding certain(String culprit, String what, String remedy) {
    return new NetworkFinding(Severity.FAIL, what, remedy, culprit);
  }

  /** Returns a fault that may be repaired in the cloud once the spec is applied. */
  public static NetworkFinding fail(String what, String remedy) {
    return new NetworkFinding(Severity.FAIL, what, remedy, null);
  }

  public static NetworkFinding warn(String what, String remedy) {
    return new NetworkFinding(Severity.WARN, what, remedy, null);
  }

  /** Returns the warning about a node that accepts the first version of the metadata service. */
  public static NetworkFinding imdsV1(String node, String command) {
    return warn(
        node
            + " accepts IMDSv1, so one forged request through its proxy or application can leak its credentials",
        "if no program there needs it, turn it off: " + command);
  }
}
