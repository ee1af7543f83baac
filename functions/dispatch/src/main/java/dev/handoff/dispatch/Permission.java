package dev.handoff.dispatch;

/**
 * The cloud's answer to a permission check of one call.
 *
 * @param call the cloud's name of it
 * @param on the display name of what it would change
 * @param detail empty if it is permitted; else the cloud's answer, or why it was not asked
 */
public record Permission(String call, String on, Decision decision, String detail) {

  /** Whether the call would be permitted. */
  public enum Decision {
    PERMITTED,
    REFUSED,
    /** Refused, but only releasing an address needs this call, and no failover. */
    RELEASE_REFUSED,
    /** The cloud objected to something else, or did not answer. */
    UNCLEAR,
    /** The call was not checked, because it has no dry run. */
    NOT_TRIED
  }
}
