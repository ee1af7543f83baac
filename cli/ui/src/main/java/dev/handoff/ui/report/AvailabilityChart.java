package dev.handoff.ui.report;

import dev.handoff.controller.history.Interruption.Kind;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.report.GroupAvailability.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Draws each group's period as a strip with a mark for each interruption. All strips have the same
 * time axis, which begins where the first group's figures begin.
 *
 * <p>A few seconds are far less than a pixel of a month. The stylesheet therefore gives each mark a
 * minimum width, and a mark's height shows the duration. The strips are HTML, because the text of a
 * scaled SVG image would shrink on a phone.
 */
final class AvailabilityChart {

  /** The duration from which an outage's mark has the full height. */
  private static final Duration FULL_HEIGHT = Duration.ofHours(1);

  private static final double MIN_HEIGHT_PERCENT = 30;

  /** The most intervals between ticks whose labels fit on a phone. */
  private static final int MAX_INTERVALS = 5;

  /** The margin at each end of the axis in which a label would stick out. */
  private static final double MARGIN_PERCENT = 6;

  private static final List<Duration> TICK_STEPS =
      Stream.of(
              "PT1S", "PT5S", "PT15S", "PT1M", "PT2M", "PT5M", "PT15M", "PT30M", "PT1H", "PT3H",
              "PT6H", "PT12H", "P1D", "P2D", "P4D", "P7D", "P14D", "P28D", "P56D")
          .map(Duration::parse)
          .toList();

  private final Instant start;
  private final Instant end;

  AvailabilityChart(AvailabilityReport report) {
    this.start =
        report.groups().stream()
            .flatMap(group -> Stream.ofNullable(group.knownSince()))
            .min(Comparator.naturalOrder())
            .orElse(report.since());
    this.end = report.until();
  }

  static void appendLegend(Html html) {
    html.appendRaw("<p class=\"legend\">");
    for (String kind :
        Stream.concat(Stream.of("served"), AvailabilityText.KINDS.stream().map(Kebab::of))
            .toList()) {
      html.appendRaw("<span><i class=\"%1$s\"></i>%1$s</span> ".formatted(kind));
    }
    html.appendRaw("</p>\n");
  }

  /** Appends the strip and the axis of a group whose figures begin at the given time. */
  void appendStrip(Html html, GroupAvailability group, Instant knownSince) {
    html.appendRaw("<div class=\"strip\" role=\"img\" aria-label=\"")
        .appendText("Timeline of " + group.group() + ": " + AvailabilityText.describeShare(group))
        .appendRaw("\">\n")
        .appendRaw("<i class=\"served\" style=\"%s\"></i>\n".formatted(place(knownSince, end)));
    // Draw unplanned outages last, so that no other mark covers them.
    for (Kind kind : AvailabilityText.KINDS.reversed()) {
      group.spansOf(kind).forEach(span -> appendMark(html, span, knownSince));
    }
    html.appendRaw("</div>\n");
    appendAxis(html);
  }

  private void appendMark(Html html, Span span, Instant knownSince) {
    Instant from = span.since().isAfter(knownSince) ? span.since() : knownSince;
    html.appendRaw(
            String.format(
                Locale.ROOT,
                "<i class=\"%s\" style=\"%s;height:%.0f%%\" title=\"",
                Kebab.of(span.kind()),
                place(from, from.plus(span.counted())),
                span.kind() == Kind.UNKNOWN ? 100 : heightPercent(span.lasted())))
        .appendText(
            "%s, %s: %s"
                .formatted(
                    TimeText.formatTimestamp(span.since()),
                    AvailabilityText.describeDuration(span),
                    span.description()))
        .appendRaw("\"></i>\n");
  }

  private static double heightPercent(Duration lasted) {
    double share =
        Math.log1p((double) lasted.toSeconds()) / Math.log1p((double) FULL_HEIGHT.toSeconds());
    return MIN_HEIGHT_PERCENT + (100 - MIN_HEIGHT_PERCENT) * Math.min(1, share);
  }

  private void appendAxis(Html html) {
    Duration shortest = Duration.between(start, end).dividedBy(MAX_INTERVALS);
    Duration step =
        TICK_STEPS.stream()
            .filter(each -> each.compareTo(shortest) >= 0)
            .findFirst()
            .orElse(Duration.ofDays(shortest.toDays() + 1));
    String pattern = step.toDays() > 0 ? "MMM d" : step.toMinutes() > 0 ? "HH:mm" : "HH:mm:ss";
    DateTimeFormatter label =
        DateTimeFormatter.ofPattern(pattern, Locale.US).withZone(ZoneOffset.UTC);
    html.appendRaw("<div class=\"axis\" aria-hidden=\"true\">");
    long steps = Math.ceilDiv(start.getEpochSecond(), step.toSeconds());
    for (Instant tick = Instant.EPOCH.plus(step.multipliedBy(steps));
        tick.isBefore(end);
        tick = tick.plus(step)) {
      double position = toPercent(tick);
      if (position >= MARGIN_PERCENT && position <= 100 - MARGIN_PERCENT) {
        html.appendRaw(
            String.format(
                Locale.ROOT,
                "<span style=\"left:%.2f%%\">%s</span>",
                position,
                label.format(tick)));
      }
    }
    html.appendRaw("</div>\n");
  }

  /** Returns the style that puts a mark between two times. */
  private String place(Instant from, Instant to) {
    return String.format(
        Locale.ROOT,
        "--from:%.3f%%;width:%.3f%%",
        toPercent(from),
        toPercent(to) - toPercent(from));
  }

  private double toPercent(Instant time) {
    return 100.0
        * Duration.between(start, time).toMillis()
        / Math.max(1, Duration.between(start, end).toMillis());
  }
}
