package dev.handoff.aws.ec2;

/** Result of one attempt of a call. */
public sealed interface Reply {

  record Success(Xml body) implements Reply {}

  /**
   * EC2 answered with an error.
   *
   * @param code EC2's own, for example {@code InvalidAllocationID.NotFound}; empty if the answer
   *     had none
   */
  record Failure(int status, String code, String message, String requestId) implements Reply {

    /** EC2 appends this to some messages, followed by thousands of unreadable characters. */
    private static final String ENCODED = "Encoded authorization failure message";

    /** Returns whether the call may be retried later. */
    public boolean isTemporary() {
      return status >= 500
          || status == 429
          || code.contains("Throttl")
          || switch (code) {
            case "RequestLimitExceeded",
                "RequestTimeout",
                "RequestTimeoutException",
                "PriorRequestNotComplete",
                "TooManyRequestsException",
                "SlowDown" ->
                true;
            default -> false;
          };
    }

    /** Returns whether the call certainly had no effect. */
    public boolean isDefinite() {
      return status < 500 || code.contains("Throttl") || code.equals("RequestLimitExceeded");
    }

    /** Describes the error, with a hint where EC2's message hides the reason. */
    public String describe(String action) {
      int encoded = message.indexOf(ENCODED);
      String shortened = encoded < 0 ? message : message.substring(0, encoded).strip();
      String hint =
          code.endsWith(".NotFound") || code.equals("UnauthorizedOperation")
              ? " (not found or not permitted: EC2 hides what the role may not see)"
              : "";
      return "%s: %s: %s%s [status %d, request %s]"
          .formatted(
              action,
              code.isEmpty() ? "error" : code,
              shortened,
              hint,
              status,
              requestId.isEmpty() ? "unknown" : requestId);
    }
  }

  /** No readable reply. The call may have taken effect, or still may. */
  record Silence(String detail) implements Reply {}
}
