package dev.handoff.events.json;

import dev.handoff.events.text.PlainText;

/** The text is not valid JSON for the expected event. The message says what is wrong and where. */
public final class MalformedMessageException extends Exception {

  /**
   * The longest message, in characters. Messages quote what they refuse, and end up in records,
   * logs and alerts.
   */
  private static final int MAX_LENGTH = 300;

  public MalformedMessageException(String message, Throwable cause) {
    super(PlainText.line(message, MAX_LENGTH), cause);
  }

  public MalformedMessageException(String message) {
    super(PlainText.line(message, MAX_LENGTH));
  }
}
