package dev.handoff.oci.local;

/** Ends a call with an error. */
public final class OciRefusalException extends RuntimeException {

  private final transient OciReply reply;

  public OciRefusalException(int status, String code, String message) {
    super(status + " " + code + ": " + message);
    reply = OciReply.error(status, code, message);
  }

  /**
   * Missing and forbidden resources get the same error. Source: API Errors
   * (docs.oracle.com/en-us/iaas/Content/API/References/apierrors.htm), 404 NotAuthorizedOrNotFound.
   */
  public static OciRefusalException notFound(String what) {
    return new OciRefusalException(
        404,
        "NotAuthorizedOrNotFound",
        "Authorization failed or requested resource not found: " + what);
  }

  OciReply reply() {
    return reply;
  }
}
