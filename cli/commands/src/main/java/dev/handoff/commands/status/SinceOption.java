package dev.handoff.commands.status;

import dev.handoff.events.text.Durations;
import dev.handoff.ui.InvalidInputException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** The value of {@code --since}: an age or a point in time. */
final class SinceOption {

  /** The sentence of the help that describes the value. */
  static final String SYNTAX =
      "Give an age such as 30m, 12h or 7d, or a time such as 2026-01-31T12:00:00Z.";

  private SinceOption() {}

  /** Returns the time that the value means, or the start of 1970 if it is earlier than that. */
  static Instant parse(String text, Instant now) throws InvalidInputException {
    Duration ago = Durations.parse(text);
    if (ago != null) {
      return ago.toSeconds() < now.getEpochSecond() ? now.minus(ago) : Instant.EPOCH;
    }
    try {
      Instant time = Instant.parse(text);
      return time.isAfter(Instant.EPOCH) ? time : Instant.EPOCH;
    } catch (DateTimeParseException e) {
      throw new InvalidInputException(
          "--since %s: that is neither an age nor a time. %s".formatted(text, SYNTAX));
    }
  }
}
