package dev.handoff.ui;

/**
 * Thrown if the user's input is invalid. The message has one line for each problem, with its
 * location and reason.
 */
public final class InvalidInputException extends Exception {
  public InvalidInputException(String message) {
    super(message);
  }
}
