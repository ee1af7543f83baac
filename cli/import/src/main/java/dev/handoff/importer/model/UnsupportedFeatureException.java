package dev.handoff.importer.model;

/**
 * Thrown if a configuration uses a Pacemaker feature that Handoff does not support. The message
 * names the feature.
 */
public final class UnsupportedFeatureException extends Exception {

  private static final long serialVersionUID = 1;

  public UnsupportedFeatureException(String reason) {
    super(reason);
  }

  /** Returns the message, which is never null. */
  public String reason() {
    return String.valueOf(getMessage());
  }
}
