package dev.handoff.aws.ec2;

import static java.util.Objects.requireNonNullElse;

import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * A failed attempt to call EC2: either an error response, or no readable response.
 *
 * @param status the HTTP status, or {@link #UNANSWERED} if there was no response
 * @param code EC2's error code, such as {@code InvalidAllocationID.NotFound}, or an empty string if
 *     the response had no code
 * @see <a href="https://docs.aws.amazon.com/AWSEC2/latest/APIReference/errors-overview.html">EC2's
 *     error codes</a>
 */
record Ec2Failure(int status, String code, String message, String requestId) {

  static final int UNANSWERED = 0;

  private static final int UNAUTHENTICATED = 401;

  /**
   * The text after which some EC2 error messages contain thousands of encoded characters. Such
   * messages are truncated at this text.
   */
  private static final String ENCODED_MESSAGE_MARKER = "Encoded authorization failure message";

  /**
   * Converts an SDK exception to a failure. Any exception other than an error response from the
   * server is treated as a missing response.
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
    // Supply the code AuthFailure for a 401, because the JDK's HTTP client drops the body of a 401
    // response, which contains the error code.
    return e.statusCode() == UNAUTHENTICATED
        ? new Ec2Failure(
            UNAUTHENTICATED, "AuthFailure", "EC2 could not validate the credentials", requestId)
        : new Ec2Failure(e.statusCode(), "", "the response has no EC2 error code", requestId);
  }

  /**
   * Returns whether EC2 rejected the credentials. EC2 sometimes rejects valid credentials for a
   * short time.
   */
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

  /**
   * Returns the error message for the failed action. Adds a hint if the error can mean either a
   * missing resource or a missing permission.
   */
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
