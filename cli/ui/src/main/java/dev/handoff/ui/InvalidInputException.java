package dev.handoff.ui;

/** The input cannot be used; the message says where and why, a line for each problem. */
public final class InvalidInputException extends Exception {
  public InvalidInputException(String message) {
    super(message);
  }
}
