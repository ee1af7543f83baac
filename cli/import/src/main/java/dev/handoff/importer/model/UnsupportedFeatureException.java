package dev.handoff.importer.model;

/** A Pacemaker feature that Handoff does not support. The message names it. */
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
