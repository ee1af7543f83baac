package dev.handoff.controller.port;

/** The cloud refused a call or did not answer it. The message says which call and why. */
public final class CloudUnavailableException extends RuntimeException {

  public CloudUnavailableException(String message) {
    super(message);
  }

  public CloudUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
