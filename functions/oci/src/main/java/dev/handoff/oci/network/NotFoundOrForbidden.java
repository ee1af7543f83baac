package dev.handoff.oci.network;

/**
 * Holds the error text for a resource that OCI does not return. The text names both possible
 * causes, because OCI returns the same error for missing and forbidden resources.
 */
final class NotFoundOrForbidden {

  static final String HINT = " not found or not permitted";

  private NotFoundOrForbidden() {}
}
