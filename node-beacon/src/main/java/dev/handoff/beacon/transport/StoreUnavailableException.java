package dev.handoff.beacon.transport;

/** The store did not answer, refused, or holds something that cannot be read. */
public class StoreUnavailableException extends Exception {

  public StoreUnavailableException(String message) {
    super(message);
  }

  public StoreUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
