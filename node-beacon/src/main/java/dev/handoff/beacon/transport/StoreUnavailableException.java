package dev.handoff.beacon.transport;

/**
 * Thrown if the store does not respond, rejects a request, or returns data that cannot be parsed.
 */
public class StoreUnavailableException extends Exception {

  public StoreUnavailableException(String message) {
    super(message);
  }

  public StoreUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
