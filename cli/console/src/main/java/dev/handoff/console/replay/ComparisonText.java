package dev.handoff.console.replay;

import dev.handoff.cli.text.AnsiColors;
import dev.handoff.cli.text.LineWrapper;
import dev.handoff.cli.text.RelativeTime;
import dev.handoff.cli.text.Table;
import dev.handoff.events.text.TimeText;
import dev.handoff.simulation.replay.Comparison;
import dev.handoff.simulation.replay.Comparison.Row;
import dev.handoff.simulation.replay.RecordedHistory;
import dev.handoff.simulation.replay.ReplayTotals;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Formats a comparison as a table of events with their recorded and replayed outcomes.
 *
 * @param then the recorded spec's display name; empty if not given
 * @param now the changed spec's display name
 * @param onlyChanged whether to omit rows where both specs behave the same
 */
public record ComparisonText(
    RecordedHistory past, Comparison comparison, String then, String now, boolean onlyChanged) {

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

  private static final String DIFFERS = "! ";
  private static final String NOT_REPRODUCED = "? ";
  private static final String SAME = "  ";

  /** Returns the lines, wrapped to the given width, without line breaks. */
  public List<String> lines(int columns, AnsiColors colors) {
    List<String> lines = new ArrayList<>();
    String head =
        "%s to %s: %s"
            .formatted(
                RelativeTime.moment(past.from()),
                RelativeTime.moment(past.to()),
                counted(past.occurrences().size(), "occurrence"));
    LineWrapper.lines("", "  ", head, columns).forEach(line -> lines.add(colors.bold(line)));
    lines.add("");
    lines.addAll(rows(columns, colors));
    lines.add("");
    lines.addAll(sums(columns, colors));
    lines.add("");
    control().forEach(text -> lines.addAll(LineWrapper.lines("", "  ", text, columns)));
    if (!comparison.gaps().isEmpty()) {
      lines.add("");
      lines.add(colors.bold("What the replay cannot know:"));
      comparison.gaps().forEach(gap -> lines.addAll(LineWrapper.lines("- ", "  ", gap, columns)));
    }
    return lines;
  }

  private static String counted(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  private List<String> rows(int columns, AnsiColors colors) {
    Table table = new Table("when (UTC)", "what happened", "recorded", "with " + now);
    for (Row row : comparison.rows()) {
      if (onlyChanged && !isNotable(row)) {
        continue;
      }
      table.row(
          mark(row),
          formatTime(row.at()),
          OutcomeText.describeEvent(row.occurrence()),
          OutcomeText.describeOutcome(row, row.recorded()),
          OutcomeText.changed(row));
    }
    return table.isEmpty()
        ? List.of("With " + now + " nothing would have changed.")
        : table.lines(columns, colors);
  }

  private static boolean isNotable(Row row) {
    return row.differs() || !row.isReproduced() || OutcomeText.later(row).isPresent();
  }

  private static String mark(Row row) {
    if (!row.isReproduced()) {
      return NOT_REPRODUCED;
    }
    return row.differs() || OutcomeText.later(row).isPresent() ? DIFFERS : SAME;
  }

  private static String formatTime(Instant at) {
    return TIME_FORMAT.format(at);
  }

  private List<String> sums(int columns, AnsiColors colors) {
    ReplayTotals control = comparison.control();
    boolean checked = control != null;
    Table table =
        checked
            ? new Table("", "recorded", "replayed", "with " + now)
            : new Table("", "recorded", "with " + now);
    sum(table, "moves", balance -> String.valueOf(balance.moves()));
    sum(table, "restarts in place", balance -> String.valueOf(balance.restarts()));
    sum(table, "not served", ComparisonText::unserved);
    return table.lines(columns, colors);
  }

  private void sum(Table table, String name, Function<ReplayTotals, String> figure) {
    List<String> cells = new ArrayList<>(List.of(name));
    Stream.of(comparison.recorded(), comparison.control(), comparison.changed())
        .flatMap(Stream::ofNullable)
        .map(figure)
        .forEach(cells::add);
    table.row(SAME, cells.toArray(String[]::new));
  }

  private static String unserved(ReplayTotals balance) {
    return balance.down().isEmpty()
        ? TimeText.span(balance.allUnserved())
        : "%s (%s at the end)"
            .formatted(TimeText.span(balance.allUnserved()), String.join(", ", balance.down()));
  }

  /** Reports whether the replay is reliable. */
  private List<String> control() {
    if (then.isEmpty()) {
      return List.of(
          "Not checked whether the replay matches the journal. To check, pass the "
              + "original spec with --recorded-spec FILE.");
    }
    List<Row> wrong = comparison.rows().stream().filter(row -> !row.isReproduced()).toList();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Under %s the replay does what was recorded in %d of %d rows%s"
            .formatted(
                then,
                comparison.rows().size() - wrong.size(),
                comparison.rows().size(),
                wrong.isEmpty() ? "." : ", and not in these, marked ?:"));
    for (Row row : wrong) {
      if (row.control() != null) {
        lines.add(
            "%s %s: recorded: %s; replayed: %s"
                .formatted(
                    formatTime(row.at()),
                    OutcomeText.describeEvent(row.occurrence()),
                    OutcomeText.describeOutcome(row, row.recorded()),
                    OutcomeText.describeOutcome(row, row.control())));
      }
    }
    return lines;
  }
}
