package dev.handoff.controller.alert;

import dev.handoff.events.text.Columns;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The timeline in an alert: a table of events in order, each with the time that has elapsed since
 * the first event.
 */
final class Timeline {

  private record Event(Instant at, String description) {}

  private final List<Event> events = new ArrayList<>();

  void add(Instant at, String description) {
    events.add(new Event(at, description));
    events.sort(Comparator.comparing(Event::at));
  }

  List<String> formatLines() {
    List<List<String>> rows = new ArrayList<>();
    for (Event event : events) {
      Duration elapsed = Duration.between(events.getFirst().at(), event.at());
      String elapsedText = rows.isEmpty() ? "" : "+ " + TimeText.formatDuration(elapsed);
      rows.add(List.of(Phrases.formatTimeOfDay(event.at()), event.description(), elapsedText));
    }
    return Columns.formatRows(rows);
  }
}
