package dev.handoff.dispatch.preflight;

import org.jspecify.annotations.Nullable;

/**
 * A problem in the cloud that an operator should know about before an address must move.
 *
 * @param subject the ID or address that the finding is about, or an empty string for a caveat or a
 *     failed read
 * @param node the one node that has the problem, or null if it is not specific to a node
 * @param problem the problem and its location
 * @param remedy the fix, as a command if possible
 */
public record NetworkFinding(
    Severity severity,
    Basis basis,
    Check check,
    String subject,
    @Nullable String node,
    String problem,
    String remedy) {

  /** How seriously a finding affects failovers. */
  public enum Severity {
    /** A failover to one of the nodes would not work. */
    FAIL,
    /** The address can move, but there is a caveat. */
    WARN
  }

  /** What a finding rests on. */
  public enum Basis {
    /** The cloud's answer shows that the subject is certainly wrong in the spec. */
    SPEC_ERROR,
    /** The cloud's answer shows the problem, but the spec may be right. */
    ANSWER,
    /** A read was denied, throttled or not answered, so the result of the check is not known. */
    FAILED_READ
  }

  /**
   * The check that a finding comes from. The cluster record stores the name with each finding, so
   * that a failed read leaves only the findings of its own check as they were.
   */
  public enum Check {
    /** The spec's resources fit together. All other checks of the network need these reads. */
    RESOURCES,
    /** A resource exists, and has the installation's tag. */
    ID,
    SOURCE_CHECK,
    SUBNET,
    ADDRESS_ROOM,
    STOP_PROTECTION,
    INTERNET_ROUTE,
    STORE_ROUTE,
    FALLBACK,
    STREAM
  }

  /** Returns a definite error in a spec. {@code apply} rejects a spec that introduces one. */
  public static NetworkFinding specError(
      Check check, String culprit, String problem, String remedy) {
    return new NetworkFinding(
        Severity.FAIL, Basis.SPEC_ERROR, check, culprit, null, problem, remedy);
  }

  /**
   * Returns a finding that would break a failover, but that the operator can still fix in the cloud
   * after applying the spec.
   */
  public static NetworkFinding fail(Check check, String subject, String problem, String remedy) {
    return new NetworkFinding(Severity.FAIL, Basis.ANSWER, check, subject, null, problem, remedy);
  }

  public static NetworkFinding warn(String problem, String remedy) {
    return new NetworkFinding(
        Severity.WARN, Basis.ANSWER, Check.RESOURCES, "", null, problem, remedy);
  }

  /** Returns the warning that a check could not be made. */
  public static NetworkFinding failedRead(Check check, String problem, String remedy) {
    return new NetworkFinding(Severity.WARN, Basis.FAILED_READ, check, "", null, problem, remedy);
  }

  /** Returns the warning about a node that accepts the first version of the metadata service. */
  public static NetworkFinding imdsV1Warning(String node, String fixCommand) {
    return warn(
        node
            + " accepts IMDSv1, so one forged request through its proxy or application can leak its credentials",
        "if no program there needs it, turn it off: " + fixCommand);
  }

  public NetworkFinding withNode(@Nullable String affected) {
    return new NetworkFinding(severity, basis, check, subject, affected, problem, remedy);
  }

  public NetworkFinding withSeverity(Severity next) {
    return new NetworkFinding(next, basis, check, subject, node, problem, remedy);
  }

  /**
   * Returns the ID or address in the spec that is certainly wrong, or null if the spec may be
   * right.
   */
  public @Nullable String culprit() {
    return basis == Basis.SPEC_ERROR ? subject : null;
  }
}
