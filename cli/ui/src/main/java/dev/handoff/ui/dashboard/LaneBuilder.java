package dev.handoff.ui.dashboard;

import dev.handoff.ui.dashboard.DashboardTimeline.Span;
import dev.handoff.ui.dashboard.DashboardTimeline.SpanKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Builds the spans of one lane like layers of paint: a later call covers what earlier calls have
 * set for the same time. The spans therefore never overlap, whatever the clocks have done.
 */
final class LaneBuilder {

  /** A {@link Span} without its times. */
  record State(SpanKind what, @Nullable String node, String text) {
    static State of(SpanKind what, String text) {
      return new State(what, null, text);
    }
  }

  /** The state from each key until the next one. An empty value is a gap in the lane. */
  private final NavigableMap<Instant, Optional<State>> changes = new TreeMap<>();

  /** Sets the state of a period, which has no end if {@code to} is null. */
  void paint(Instant from, @Nullable Instant to, State state) {
    replace(from, to, _ -> Optional.of(state));
  }

  /** Sets the state of those parts of a period that are of the kind {@code covered}. */
  void paintOver(SpanKind covered, Instant from, @Nullable Instant to, State state) {
    replace(from, to, old -> old.map(each -> each.what() == covered ? state : each));
  }

  /** Leaves a gap from the given time on. */
  void clearFrom(Instant from) {
    replace(from, null, _ -> Optional.empty());
  }

  private void replace(Instant from, @Nullable Instant to, UnaryOperator<Optional<State>> change) {
    if (to != null && !to.isAfter(from)) {
      return;
    }
    splitAt(from);
    if (to != null) {
      splitAt(to);
    }
    changes
        .subMap(from, Objects.requireNonNullElse(to, Instant.MAX))
        .replaceAll((_, old) -> change.apply(old));
  }

  private void splitAt(Instant at) {
    var before = changes.floorEntry(at);
    changes.put(at, before == null ? Optional.empty() : before.getValue());
  }

  /** Returns the spans from the given time on, oldest first. */
  List<Span> buildFrom(Instant from) {
    splitAt(from);
    List<Span> spans = new ArrayList<>();
    Instant start = from;
    Optional<State> current = Optional.empty();
    for (var change : changes.tailMap(from).entrySet()) {
      if (!change.getValue().equals(current)) {
        addSpan(spans, current, start, change.getKey());
        start = change.getKey();
        current = change.getValue();
      }
    }
    addSpan(spans, current, start, null);
    return spans;
  }

  private static void addSpan(
      List<Span> spans, Optional<State> state, Instant from, @Nullable Instant to) {
    state.ifPresent(each -> spans.add(new Span(from, to, each.what(), each.node(), each.text())));
  }
}
