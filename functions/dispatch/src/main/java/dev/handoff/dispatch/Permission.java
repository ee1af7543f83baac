package dev.handoff.dispatch;

/**
 * The cloud's answer to a permission check of one API call.
 *
 * @param call the name of the cloud's API operation
 * @param on the display name of the resource that the call would change
 * @param detail an empty string if the call is permitted, and otherwise the cloud's answer or the
 *     reason why the call was not checked
 */
public record Permission(String call, String on, Decision decision, String detail) {

  /** Whether the call would be permitted. */
  public enum Decision {
    PERMITTED,
    REFUSED,
    /**
     * The call is refused, but it is needed only to release an address, so failovers still work.
     */
    RELEASE_REFUSED,
    /**
     * The permission is unknown, because the cloud returned an unrelated error or did not answer.
     */
    UNCLEAR,
    /** The call was not checked, because it has no dry run. */
    NOT_TRIED
  }
}
