package dev.handoff.oci.attempt;

import com.oracle.bmc.model.BmcException;
import java.io.UncheckedIOException;
import java.util.Objects;

/**
 * A failed attempt to call OCI: either an error response, or no readable response. For retryable
 * errors, see API Errors, docs.oracle.com/en-us/iaas/Content/API/References/apierrors.htm.
 *
 * @param status HTTP status, or {@link #UNANSWERED} if there was no response
 * @param code OCI's error code, or an empty string if the response had no code
 */
record FailedAttempt(int status, String code, String message, String requestId) {

  static final int UNANSWERED = 0;

  private static final int CONFLICT = 409;
  private static final int PRECONDITION_FAILED = 412;
  static final int THROTTLED = 429;
  private static final int NOT_IMPLEMENTED = 501;

  static FailedAttempt of(BmcException e) {
    boolean answered = !e.isClientSide() && e.getStatusCode() > 0;
    return new FailedAttempt(
        answered ? e.getStatusCode() : UNANSWERED,
        Objects.requireNonNullElse(e.getServiceCode(), ""),
        Objects.requireNonNullElse(e.getUnmodifiedMessage(), ""),
        Objects.requireNonNullElse(e.getOpcRequestId(), ""));
  }

  /**
   * Returns the failure for a response that is truncated or lacks a required field. Such a response
   * is treated as no response.
   */
  static FailedAttempt of(UncheckedIOException e) {
    return new FailedAttempt(UNANSWERED, "", String.valueOf(e.getMessage()), "");
  }

  /** Whether the resource changed since it was read. */
  boolean isStale() {
    return status == PRECONDITION_FAILED;
  }

  /** Whether a retry may succeed. */
  boolean isTemporary() {
    return status == UNANSWERED
        || status == THROTTLED
        || (status >= 500 && status != NOT_IMPLEMENTED)
        || (status == CONFLICT
            && (code.equals("IncorrectState")
                || code.equals("ExternalServerIncorrectState")
                || code.startsWith("Concurrent")
                || code.equals("LockConflict")));
  }

  /** Whether the call definitely had no effect. */
  boolean definitelyHadNoEffect() {
    return status != UNANSWERED && status < 500;
  }

  /**
   * Returns the error message for the failed action. Adds a hint if the error can mean either a
   * missing resource or a missing permission.
   */
  String describe(String action) {
    if (status == UNANSWERED) {
      return action + ": no answer: " + message.strip();
    }
    String hint =
        code.endsWith("NotAuthorizedOrNotFound")
            ? " (not found or not permitted: OCI hides what the caller may not see)"
            : "";
    return "%s: %s: %s%s [status %d, request %s]"
        .formatted(
            action,
            code.isEmpty() ? "error" : code,
            message.strip(),
            hint,
            status,
            requestId.isEmpty() ? "unknown" : requestId);
  }
}
