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

/** Builds one lane (row) of the dashboard's timeline. */
final class LaneBuilder {

  private final LaneKind kind;
  private final String name;
  private final List<Span> spans = new ArrayList<>();
  private final List<Mark> marks = new ArrayList<>();

  /** The span to resume when the current hold ends, or null if no span was interrupted. */
  private @Nullable Span interrupted;

  /**
   * The outages that raised a {@code group-down} alert, oldest first. They are drawn over the spans
   * that show the group as running on a node.
   */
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

  /**
   * Ends the current span. If that span interrupted another, as a hold does, the interrupted state
   * continues.
   */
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
   * Ends the open span at the given time, but never before the span's start. The given time can be
   * earlier than the start, because timestamps may come from different clocks.
   *
   * @return the time at which the next span starts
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
   * Adds an outage that raised a {@code group-down} alert.
   *
   * @param to the end of the outage, or null if it is ongoing
   */
  void addOutage(Instant from, @Nullable Instant to, String text) {
    outages.add(new Span(from, to, SpanKind.DOWN, null, text, null));
  }

  /**
   * Splits an {@code ON} span into the parts before, during and after an outage. A span of another
   * kind, or one that does not overlap the outage, is returned unchanged.
   */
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

  /** Builds the lane, omitting everything before the given time. */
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
