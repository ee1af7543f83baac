package dev.handoff.ui.report;

import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruption.Kind;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.events.Cause;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How one group spent the period of a report. The five durations add up to that period. The names
 * of the components are those of {@code handoff report --json}.
 *
 * @param knownSince the time from which the journal can answer, but not before the period's start,
 *     or null if it can answer for no part of the period
 * @param unrecorded the part of the period before {@code knownSince}
 * @param outages the planned and unplanned outages, oldest first
 * @param unknownTimes the times in which the controller could not tell, oldest first
 */
public record GroupAvailability(
    String group,
    @Nullable Instant knownSince,
    Duration served,
    Duration planned,
    Duration unplanned,
    Duration unknown,
    Duration unrecorded,
    List<Span> outages,
    List<Span> unknownTimes) {

  private static final int PERCENT_DECIMALS = 3;

  public GroupAvailability {
    outages = List.copyOf(outages);
    unknownTimes = List.copyOf(unknownTimes);
  }

  /**
   * An {@link Interruption} that reaches into the period.
   *
   * @param since its start, which may be before the period
   * @param until its end, or null if it goes on
   * @param lasted its whole duration so far
   * @param counted the part of its duration that is in the totals
   */
  public record Span(
      Kind kind,
      Instant since,
      @Nullable Instant until,
      Duration lasted,
      Duration counted,
      @Nullable Cause cause,
      String description) {

    /** Returns an interruption, of which only the part between two times counts. */
    static Span of(Interruption interruption, Instant from, Instant to) {
      Instant end = Objects.requireNonNullElse(interruption.until(), to);
      return new Span(
          interruption.kind(),
          interruption.since(),
          interruption.until(),
          Duration.between(interruption.since(), end),
          Duration.between(later(interruption.since(), from), Collections.min(List.of(end, to))),
          interruption.cause(),
          interruption.description());
    }
  }

  /** Returns a group's figures for the period between two times. */
  static GroupAvailability of(
      String group, Interruptions interruptions, Instant since, Instant until) {
    Instant from =
        interruptions
            .knownSince(group)
            .filter(until::isAfter)
            .map(t -> later(t, since))
            .orElse(until);
    List<Span> spans =
        interruptions.of(group).stream()
            .map(interruption -> Span.of(interruption, from, until))
            .filter(span -> span.counted().isPositive())
            .toList();
    Duration planned = sum(spans, Kind.PLANNED);
    Duration unplanned = sum(spans, Kind.UNPLANNED);
    Duration unknown = sum(spans, Kind.UNKNOWN);
    return new GroupAvailability(
        group,
        from.isBefore(until) ? from : null,
        Duration.between(from, until).minus(planned).minus(unplanned).minus(unknown),
        planned,
        unplanned,
        unknown,
        Duration.between(since, from),
        spans.stream().filter(span -> span.kind() != Kind.UNKNOWN).toList(),
        spans.stream().filter(span -> span.kind() == Kind.UNKNOWN).toList());
  }

  /**
   * Returns the served share of the time since {@link #knownSince}, in percent, or empty if there
   * is no such time. It is rounded down, so that it is 100 only if nothing was lost.
   */
  public Optional<BigDecimal> servedPercent() {
    Duration recorded = served.plus(planned).plus(unplanned).plus(unknown);
    if (recorded.isZero()) {
      return Optional.empty();
    }
    return Optional.of(
        toSeconds(served)
            .movePointRight(2)
            .divide(toSeconds(recorded), PERCENT_DECIMALS, RoundingMode.DOWN));
  }

  /** Returns the outages or unknown times of one kind, oldest first. */
  public List<Span> spansOf(Kind kind) {
    return Stream.concat(outages.stream(), unknownTimes.stream())
        .filter(span -> span.kind() == kind)
        .toList();
  }

  /** Returns the total time of one kind. */
  Duration totalOf(Kind kind) {
    return switch (kind) {
      case PLANNED -> planned;
      case UNPLANNED -> unplanned;
      case UNKNOWN -> unknown;
    };
  }

  private static Duration sum(List<Span> spans, Kind kind) {
    return spans.stream()
        .filter(span -> span.kind() == kind)
        .map(Span::counted)
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static BigDecimal toSeconds(Duration time) {
    return BigDecimal.valueOf(time.getSeconds()).add(BigDecimal.valueOf(time.getNano(), 9));
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
