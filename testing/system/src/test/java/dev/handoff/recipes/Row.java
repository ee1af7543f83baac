package dev.handoff.recipes;

import dev.handoff.recipes.LongConnection.Fate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One recipe and one event in the table, with the outcomes of all rounds. */
record Row(Recipe recipe, Event event, Map<Column, List<Outcome>> outcomes) {

  enum Column {
    OWN,
    OTHER,
    KEEPALIVED
  }

  /** Returns the table's first two lines. */
  static String heading(boolean withOtherBuild) {
    String titles =
        "| Recipe | Event | Gap | Failed requests | Download | Idle connection | Told after"
            + " | Status and mails | keepalived |"
            + (withOtherBuild ? " Other build |" : "");
    return titles + "\n" + titles.replaceAll("[^|]+", " --- ");
  }

  Row(Recipe recipe, Event event) {
    this(recipe, event, new EnumMap<>(Column.class));
  }

  void add(Column column, Outcome outcome) {
    outcomes.computeIfAbsent(column, _ -> new ArrayList<>()).add(outcome);
  }

  private List<Outcome> of(Column column) {
    return outcomes.getOrDefault(column, List.of());
  }

  /** Returns whether this build served the clients again, and reported what they got. */
  boolean isRight() {
    return agrees() && of(Column.OWN).stream().allMatch(Outcome::isServed);
  }

  private boolean agrees() {
    return of(Column.OWN).stream().allMatch(outcome -> outcome.disagreements().isEmpty());
  }

  String markdown() {
    return String.join(
            " | ",
            "| " + recipe,
            event.title,
            seconds(gap(Column.OWN)),
            Long.toString(Math.round(median(Column.OWN, Outcome::failed))),
            fates(Column.OWN, Outcome::download),
            fates(Column.OWN, Outcome::idle),
            told(),
            agrees() ? "agree" : "**disagree**",
            compared(Column.KEEPALIVED))
        + (of(Column.OTHER).isEmpty() ? "" : " | " + compared(Column.OTHER))
        + " |";
  }

  /**
   * Returns a column's gap, this build's gap as a share of it, and another fate of idle clients.
   */
  private String compared(Column column) {
    if (of(column).isEmpty()) {
      return "";
    }
    String idle = fates(column, Outcome::idle);
    return comparedGap(column) + (idle.equals(fates(Column.OWN, Outcome::idle)) ? "" : ", " + idle);
  }

  private String comparedGap(Column column) {
    double gap = gap(column);
    return gap == 0
            || gap(Column.OWN) == 0
            || Double.isInfinite(gap)
            || Double.isInfinite(gap(Column.OWN))
        ? seconds(gap)
        : String.format(Locale.ROOT, "%s (%.2f)", seconds(gap), gap(Column.OWN) / gap);
  }

  double gap(Column column) {
    return median(
        column, o -> o.isServed() ? o.gap().toMillis() / 1000.0 : Double.POSITIVE_INFINITY);
  }

  private double median(Column column, ToDoubleFunction<Outcome> figure) {
    double[] sorted = of(column).stream().mapToDouble(figure).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  static String seconds(double gap) {
    if (Double.isInfinite(gap)) {
      return "over " + Trial.PATIENCE.toSeconds() + " s";
    }
    return gap == 0 ? "none" : String.format(Locale.ROOT, "%.1f s", gap);
  }

  /** Returns the longest time of all rounds, because each client has to be told. */
  private String told() {
    List<Duration> times =
        of(Column.OWN).stream().map(Outcome::told).filter(Objects::nonNull).toList();
    return times.size() < of(Column.OWN).size()
        ? ""
        : String.format(Locale.ROOT, "%.1f s", Collections.max(times).toMillis() / 1000.0);
  }

  private String fates(Column column, Function<Outcome, @Nullable Fate> connection) {
    return of(column).stream()
        .map(connection)
        .filter(Objects::nonNull)
        .distinct()
        .sorted()
        .map(fate -> fate.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(" or "));
  }
}
