package dev.handoff.oci.network;

/** OCI returns the same error for missing and forbidden resources. */
final class NotFoundOrForbidden {

  static final String HINT = " not found or not permitted";

  private NotFoundOrForbidden() {}
}
