package dev.handoff.controller.alert;

import dev.handoff.events.text.Columns;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Events in order, each with the time since the first. */
final class Timeline {

  private record Moment(Instant at, String what) {}

  private final List<Moment> moments = new ArrayList<>();

  void add(Instant at, String what) {
    moments.add(new Moment(at, what));
  }

  List<String> lines() {
    List<List<String>> rows = new ArrayList<>();
    for (Moment moment : moments) {
      Duration passed = Duration.between(moments.getFirst().at(), moment.at());
      String since = rows.isEmpty() ? "" : "+ " + TimeText.span(passed);
      rows.add(List.of(Phrases.clock(moment.at()), moment.what(), since));
    }
    return Columns.lines(rows);
  }
}
