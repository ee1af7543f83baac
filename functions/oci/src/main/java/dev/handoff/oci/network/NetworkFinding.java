package dev.handoff.oci.network;

/**
 * A network problem that an operator should know about before an address must move.
 *
 * @param what the problem and its location
 * @param remedy the fix, as a command if possible
 */
public record NetworkFinding(Severity weight, String what, String remedy) {

  /** Severity. */
  public enum Severity {
    /** An address cannot move to one of its nodes. */
    FAIL,
    /** The address can move, but there is a caveat. */
    WARN
  }

  static NetworkFinding fail(String what, String remedy) {
    return new NetworkFinding(Severity.FAIL, what, remedy);
  }

  static NetworkFinding warn(String what, String remedy) {
    return new NetworkFinding(Severity.WARN, what, remedy);
  }
}
