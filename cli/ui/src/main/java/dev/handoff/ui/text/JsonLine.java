package dev.handoff.ui.text;

import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.text.Kebab;
import java.time.Instant;

/** Starts a line of {@code --json} output. Its first fields are {@code at} and {@code event}. */
public final class JsonLine {
  private JsonLine() {}

  public static JsonBuilder of(String event, Instant at) {
    return JsonBuilder.of("at", Timestamps.iso(at)).with("event", event);
  }

  /**
   * Starts the JSON line for a journal entry with the entry's time and event kind. The caller adds
   * the event's other fields.
   */
  public static JsonBuilder of(JournalEntry entry) {
    return of(Kebab.of(entry.details().getClass()), entry.at());
  }

  /** Starts a line with the current time. */
  public static JsonBuilder now(String event) {
    return of(event, Instant.now());
  }
}
