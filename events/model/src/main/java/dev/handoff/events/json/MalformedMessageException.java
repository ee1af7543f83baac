package dev.handoff.events.json;

import dev.handoff.events.text.PlainText;

/**
 * Thrown when a text is not valid JSON for the expected message type. The exception's message gives
 * the problem and its position.
 */
public final class MalformedMessageException extends Exception {

  /**
   * The maximum length of the exception's message, in characters. The limit is needed because the
   * message quotes the rejected input, and ends up in records, logs and alerts.
   */
  private static final int MAX_LENGTH = 300;

  public MalformedMessageException(String message, Throwable cause) {
    super(PlainText.line(message, MAX_LENGTH), cause);
  }

  public MalformedMessageException(String message) {
    super(PlainText.line(message, MAX_LENGTH));
  }
}
