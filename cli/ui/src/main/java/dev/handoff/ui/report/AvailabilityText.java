package dev.handoff.ui.report;

import dev.handoff.controller.history.Interruption.Kind;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.text.JsonLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Writes an availability report for the terminal and as JSON, and words the page's figures. */
public final class AvailabilityText {

  /** The kinds of lost time, in the order in which they are shown. */
  static final List<Kind> KINDS = List.of(Kind.UNPLANNED, Kind.PLANNED, Kind.UNKNOWN);

  /** The duration from which {@link TimeText#formatDuration} leaves seconds out. */
  private static final Duration LONG_DURATION = Duration.ofSeconds(100);

  private AvailabilityText() {}

  /** Returns the period, and the headline figures of each group. */
  public static List<String> renderLines(AvailabilityReport report) {
    List<String> lines = new ArrayList<>();
    lines.add("Availability of " + report.cluster() + " " + describePeriod(report));
    for (GroupAvailability group : report.groups()) {
      String losses =
          KINDS.stream()
              .map(kind -> Kebab.of(kind) + " " + describeTotal(group, kind))
              .collect(Collectors.joining(", ", "; ", ""));
      lines.add(
          group.group() + ": " + describeShare(group) + (group.knownSince() == null ? "" : losses));
      describeLimit(group).ifPresent(limit -> lines.add("  " + limit));
      describeOpenOutage(group).ifPresent(outage -> lines.add("  " + outage));
    }
    return List.copyOf(lines);
  }

  /** Returns one JSON object for each group. */
  public static List<JsonBuilder> renderJson(AvailabilityReport report) {
    return report.groups().stream()
        .map(group ->
            JsonLine.of("availability", report.until())
                .with("cluster", report.cluster())
                .with("group", group.group())
                .with("since", report.since())
                .withOptional("servedPercent", group.servedPercent().orElse(null))
                .withMembersOf(group))
        .toList();
  }

  static String describePeriod(AvailabilityReport report) {
    return "from %s to %s"
        .formatted(
            TimeText.formatTimestamp(report.since()), TimeText.formatTimestamp(report.until()));
  }

  static String describeShare(GroupAvailability group) {
    return group
        .servedPercent()
        .map(percent -> percent.stripTrailingZeros().toPlainString() + " % served")
        .orElse("no figures");
  }

  /** Describes the total time of one kind, such as "2 min 5 s (3 outages)". */
  private static String describeTotal(GroupAvailability group, Kind kind) {
    return group.spansOf(kind).isEmpty()
        ? "none"
        : formatDuration(group.totalOf(kind)) + " (" + describeCount(group, kind) + ")";
  }

  /** Describes how often time of one kind was lost, such as "3 outages". */
  static String describeCount(GroupAvailability group, Kind kind) {
    int count = group.spansOf(kind).size();
    return count + (kind == Kind.UNKNOWN ? " period" : " outage") + (count == 1 ? "" : "s");
  }

  /** Says since when a group is down, or returns empty if it is not. */
  static Optional<String> describeOpenOutage(GroupAvailability group) {
    return group.outages().stream()
        .filter(outage -> outage.until() == null)
        .findFirst()
        .map(open -> "It has been down since " + TimeText.formatTimestamp(open.since()) + ".");
  }

  /** Says from when the journal can answer, or returns empty if it covers the whole period. */
  static Optional<String> describeLimit(GroupAvailability group) {
    Instant knownSince = group.knownSince();
    if (knownSince == null) {
      return Optional.of(
          "The journal cannot answer yet: its record begins when the controller sees the group served.");
    }
    return group.unrecorded().isZero()
        ? Optional.empty()
        : Optional.of(
            "The journal can answer only from %s, so the figures leave out the time before."
                .formatted(TimeText.formatTimestamp(knownSince)));
  }

  /** Returns a duration that keeps its seconds, so that a reader can add a column up. */
  static String formatDuration(Duration time) {
    if (time.compareTo(LONG_DURATION) < 0) {
      return TimeText.formatDuration(time);
    }
    StringJoiner parts = new StringJoiner(" ");
    long[] counts = {time.toDays(), time.toHoursPart(), time.toMinutesPart(), time.toSecondsPart()};
    List<String> units = List.of("d", "h", "min", "s");
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0) {
        parts.add(counts[i] + " " + units.get(i));
      }
    }
    return parts.toString();
  }

  /** Describes how long an outage or an unknown time has lasted, and how much of that counts. */
  static String describeDuration(GroupAvailability.Span span) {
    return formatDuration(span.lasted())
        + (span.until() == null ? " so far" : "")
        + (span.counted().equals(span.lasted())
            ? ""
            : " (" + formatDuration(span.counted()) + " counted)");
  }
}
