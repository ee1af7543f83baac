package dev.handoff.ui.dashboard;

import dev.handoff.events.JournalEntry;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.dashboard.DashboardTimeline.Lane;
import dev.handoff.ui.dashboard.DashboardTimeline.LaneKind;
import dev.handoff.ui.dashboard.DashboardTimeline.Mark;
import dev.handoff.ui.dashboard.DashboardTimeline.Span;
import dev.handoff.ui.dashboard.DashboardTimeline.SpanKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds one timeline lane. */
final class LaneBuilder {

  private final LaneKind kind;
  private final String name;
  private final List<Span> spans = new ArrayList<>();
  private final List<Mark> marks = new ArrayList<>();

  /** The span that a hold interrupted. */
  private @Nullable Span interrupted;

  /** The outages that have paged, oldest first. They replace the spans that say "on a node". */
  private final List<Span> outages = new ArrayList<>();

  LaneBuilder(LaneKind kind, String name) {
    this.kind = kind;
    this.name = name;
  }

  /** Ends the current span and starts a new one. */
  void startSpan(
      Instant at, SpanKind spanKind, @Nullable String node, String text, @Nullable Long epoch) {
    interrupted =
        (spanKind == SpanKind.HELD || spanKind == SpanKind.UNKNOWN) && !spans.isEmpty()
            ? spans.getLast()
            : null;
    spans.add(new Span(endOpenSpan(at), null, spanKind, node, text, epoch));
  }

  /** Resumes the interrupted span. */
  void resumeInterruptedSpan(Instant at) {
    Span previous = interrupted;
    interrupted = null;
    Instant end = endOpenSpan(at);
    if (previous != null && previous.to() == null) {
      spans.add(
          new Span(end, null, previous.what(), previous.node(), previous.text(), previous.epoch()));
    }
  }

  /**
   * Ends the open span, but not before its start, because timestamps may come from different
   * clocks.
   *
   * @return the start of the next span
   */
  private Instant endOpenSpan(Instant at) {
    if (spans.isEmpty()) {
      return at;
    }
    Span last = spans.getLast();
    Instant earliestEnd = last.to() == null ? last.from() : last.to();
    Instant end = at.isBefore(earliestEnd) ? earliestEnd : at;
    if (last.to() == null) {
      spans.removeLast();
      spans.add(new Span(last.from(), end, last.what(), last.node(), last.text(), last.epoch()));
    }
    return end;
  }

  /** Sets the state before the given time, if the lane is empty. */
  void fillBeforeIfEmpty(Instant at, SpanKind spanKind, @Nullable String node, String text) {
    if (spans.isEmpty()) {
      spans.add(new Span(Instant.MIN, at, spanKind, node, text, null));
    }
  }

  /** Sets the state for the whole period, if the lane is empty. */
  void fillIfEmpty(Instant from, SpanKind spanKind, @Nullable String node, String text) {
    if (spans.isEmpty()) {
      spans.add(new Span(from, null, spanKind, node, text, null));
    }
  }

  /**
   * Adds an outage that has paged.
   *
   * @param to its end, or null if it goes on
   */
  void addOutage(Instant from, @Nullable Instant to, String text) {
    outages.add(new Span(from, to, SpanKind.DOWN, null, text, null));
  }

  /** Returns the parts of a span before, during and after an outage, if the span says "on". */
  private static Stream<Span> splitSpanAtOutage(Span outage, Span span) {
    Instant begin = Collections.max(List.of(span.from(), outage.from()));
    Instant end = Collections.min(List.of(endOf(span), endOf(outage)));
    if (span.what() != SpanKind.ON || !begin.isBefore(end)) {
      return Stream.of(span);
    }
    return Stream.of(
            copyWithTimeRange(span, span.from(), begin),
            copyWithTimeRange(outage, begin, end),
            copyWithTimeRange(span, end, endOf(span)))
        .filter(part -> part.from().isBefore(endOf(part)));
  }

  private static Instant endOf(Span span) {
    return Objects.requireNonNullElse(span.to(), Instant.MAX);
  }

  void addEventMarker(JournalEntry entry, String text) {
    marks.add(new Mark(entry.at(), Kebab.of(entry.details().getClass()), entry.number(), text));
  }

  /** Returns the lane from the given time on. */
  Lane buildFrom(Instant from) {
    Stream<Span> drawn = spans.stream();
    for (Span outage : outages) {
      drawn = drawn.flatMap(span -> splitSpanAtOutage(outage, span));
    }
    return new Lane(
        kind,
        name,
        drawn
            .filter(span -> span.to() == null || span.to().isAfter(from))
            .map(span ->
                span.from().isBefore(from) ? copyWithTimeRange(span, from, endOf(span)) : span)
            .toList(),
        marks.stream().filter(mark -> !mark.at().isBefore(from)).toList());
  }

  private static Span copyWithTimeRange(Span span, Instant from, Instant to) {
    return new Span(
        from,
        to.equals(Instant.MAX) ? null : to,
        span.what(),
        span.node(),
        span.text(),
        span.epoch());
  }
}
