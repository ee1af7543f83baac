package dev.handoff.ui.status;

import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.explain.PlacementExplanation.NodeLine;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.LineWrapper;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders the output of {@code handoff explain}: why a group is on its node and not on another,
 * what would move it and, on request, the nodes' scores.
 */
public final class ExplanationText {

  private ExplanationText() {}

  /** Renders the open alerts and then the placement explanation, without wrapping or colors. */
  public static List<String> renderLines(PlacementExplanation explanation) {
    return renderLines(explanation, Integer.MAX_VALUE / 2, new AnsiColors(false));
  }

  /**
   * Renders the open alerts and then the placement explanation.
   *
   * @param columns the screen width, at which longer lines are wrapped
   */
  public static List<String> renderLines(
      PlacementExplanation explanation, int columns, AnsiColors colors) {
    List<String> lines = new ArrayList<>();
    StatusText.alertRows(explanation.alerts())
        .forEach(row -> lines.addAll(row.renderLines(columns, colors)));
    int summaryIndex = lines.size();
    explanation.why().forEach(line -> lines.addAll(wrapWithHangingIndent("", line, columns)));
    lines.set(summaryIndex, colors.bold(lines.get(summaryIndex)));
    explanation
        .whyNotElsewhere()
        .forEach(line -> lines.addAll(wrapWithHangingIndent("  ", line, columns)));
    if (!explanation.moveTriggers().isEmpty()) {
      lines.add(
          colors.bold(
              explanation.target() == null ? "What would start it:" : "What would move it:"));
      explanation
          .moveTriggers()
          .forEach(line -> lines.addAll(wrapWithHangingIndent("  - ", line, columns)));
    }
    return lines;
  }

  /**
   * Renders a heading and then each node's placement score, with the terms that add up to the
   * score.
   */
  public static List<String> renderScores(
      PlacementExplanation explanation, int columns, AnsiColors colors) {
    List<String> lines = new ArrayList<>(List.of(colors.bold("Scores:")));
    int width =
        explanation.scores().stream().mapToInt(line -> line.node().length()).max().orElse(0);
    for (NodeLine line : explanation.scores()) {
      String name = line.node() + " ".repeat(width - line.node().length());
      String sum = line.terms().isEmpty() ? "" : " = " + String.join(", ", line.terms());
      lines.addAll(
          wrapWithHangingIndent(
              "  ", name + "  " + line.score() + sum + "  (" + line.verdict() + ")", columns));
    }
    return lines;
  }

  private static List<String> wrapWithHangingIndent(String prefix, String text, int columns) {
    return LineWrapper.wrap(
        prefix, prefix.isEmpty() ? "  " : " ".repeat(prefix.length() + 2), text, columns);
  }
}
