package dev.handoff.simulation.chaos;

import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Violation;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a story went.
 *
 * @param waited how long a client waited although a node might serve it
 * @param violations the first of each check
 * @param timeline empty unless it was asked for
 * @param totals null unless the story is a {@link RecurringStory}
 */
public record Played(
    TableRow story,
    Duration waited,
    List<Violation> violations,
    List<String> timeline,
    @Nullable HourlyTotals totals) {

  /** Returns the result of a story that has ended with this history. */
  public static Played of(TableRow story, Duration waited, History history) {
    return new Played(
        story,
        waited,
        history.violations(),
        history.timeline().stream().map(Trace::line).toList(),
        null);
  }

  Played withTotals(HourlyTotals newTotals) {
    return new Played(story, waited, violations, timeline, newTotals);
  }
}
