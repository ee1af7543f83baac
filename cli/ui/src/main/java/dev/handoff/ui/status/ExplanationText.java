package dev.handoff.ui.status;

import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.explain.PlacementExplanation.NodeLine;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.LineWrapper;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders a group's placement: why it is there and not elsewhere, what would move it and, on
 * request, the node scores.
 */
public final class ExplanationText {

  private ExplanationText() {}

  /** Returns unwrapped lines: the open alerts, and then the summary. */
  public static List<String> lines(PlacementExplanation answer) {
    return lines(answer, Integer.MAX_VALUE / 2, new AnsiColors(false));
  }

  /**
   * Returns the lines: the open alerts, and then the summary.
   *
   * @param columns of the screen; longer lines are wrapped
   */
  public static List<String> lines(PlacementExplanation answer, int columns, AnsiColors colors) {
    List<String> lines = new ArrayList<>();
    StatusText.alertRows(answer.alerts()).forEach(row -> lines.addAll(row.lines(columns, colors)));
    int summary = lines.size();
    answer.why().forEach(line -> lines.addAll(wrapped("", line, columns)));
    lines.set(summary, colors.bold(lines.get(summary)));
    answer.whyNotElsewhere().forEach(line -> lines.addAll(wrapped("  ", line, columns)));
    if (!answer.moveTriggers().isEmpty()) {
      lines.add(
          colors.bold(answer.target() == null ? "What would start it:" : "What would move it:"));
      answer.moveTriggers().forEach(line -> lines.addAll(wrapped("  - ", line, columns)));
    }
    return lines;
  }

  /** Returns each node's score with its terms, under a heading. */
  public static List<String> scores(PlacementExplanation answer, int columns, AnsiColors colors) {
    List<String> lines = new ArrayList<>(List.of(colors.bold("Scores:")));
    int width = answer.scores().stream().mapToInt(line -> line.node().length()).max().orElse(0);
    for (NodeLine line : answer.scores()) {
      String name = line.node() + " ".repeat(width - line.node().length());
      String sum = line.terms().isEmpty() ? "" : " = " + String.join(", ", line.terms());
      lines.addAll(
          wrapped("  ", name + "  " + line.score() + sum + "  (" + line.verdict() + ")", columns));
    }
    return lines;
  }

  private static List<String> wrapped(String margin, String text, int columns) {
    return LineWrapper.lines(
        margin, margin.isEmpty() ? "  " : " ".repeat(margin.length() + 2), text, columns);
  }
}
