package dev.handoff.aws.ec2;

import static java.util.Objects.requireNonNullElse;

import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * An attempt that got an error or no readable answer.
 *
 * @param status HTTP status, or {@link #UNANSWERED}
 * @param code EC2's error code, such as {@code InvalidAllocationID.NotFound}; empty if the answer
 *     had none
 * @see <a href="https://docs.aws.amazon.com/AWSEC2/latest/APIReference/errors-overview.html">EC2's
 *     error codes</a>
 */
record Ec2Failure(int status, String code, String message, String requestId) {

  static final int UNANSWERED = 0;

  private static final int UNAUTHENTICATED = 401;

  /** EC2 appends this to some messages, followed by thousands of unreadable characters. */
  private static final String ENCODED_MESSAGE_MARKER = "Encoded authorization failure message";

  /**
   * Converts what the SDK has thrown. Anything but an error from the server counts as no answer.
   */
  static Ec2Failure of(RuntimeException thrown) {
    if (!(thrown instanceof AwsServiceException e)) {
      return new Ec2Failure(
          UNANSWERED, "", requireNonNullElse(thrown.getMessage(), thrown.toString()), "");
    }
    String requestId = requireNonNullElse(e.requestId(), "");
    AwsErrorDetails details = e.awsErrorDetails();
    if (details != null && details.errorCode() != null) {
      return new Ec2Failure(
          e.statusCode(),
          details.errorCode(),
          requireNonNullElse(details.errorMessage(), ""),
          requestId);
    }
    // The JDK's HTTP client drops the body of a 401, and with it the code.
    return e.statusCode() == UNAUTHENTICATED
        ? new Ec2Failure(
            UNAUTHENTICATED, "AuthFailure", "EC2 could not validate the credentials", requestId)
        : new Ec2Failure(e.statusCode(), "", "the response has no EC2 error code", requestId);
  }

  /** Whether EC2 rejected the credentials. It also does that to valid ones for a short time. */
  boolean isUnauthenticated() {
    return status == UNAUTHENTICATED;
  }

  /** Whether a retry may succeed. */
  boolean isTemporary() {
    return status == UNANSWERED
        || status >= 500
        || isUnauthenticated()
        || isThrottled()
        || code.startsWith("RequestTimeout")
        || code.equals("PriorRequestNotComplete");
  }

  /** Whether the call may have taken effect, or still may. */
  boolean isOutcomeUnknown() {
    return status == UNANSWERED || (status >= 500 && !isThrottled());
  }

  /** Whether the request limit was exceeded. */
  boolean isThrottled() {
    return status == 429 || code.contains("Throttl") || code.equals("RequestLimitExceeded");
  }

  /** Describes the error, with a hint where EC2's message hides the reason. */
  String describe(String action) {
    if (status == UNANSWERED) {
      return action + ": no answer: " + message;
    }
    int encoded = message.indexOf(ENCODED_MESSAGE_MARKER);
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
