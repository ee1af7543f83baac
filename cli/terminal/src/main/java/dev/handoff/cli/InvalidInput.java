package dev.handoff.cli;

/** The input cannot be used; the message says where and why, a line for each problem. */
public final class InvalidInput extends Exception {
  public InvalidInput(String message) {
    super(message);
  }
}
