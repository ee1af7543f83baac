package dev.handoff.status;

import dev.handoff.cli.text.AnsiColors;
import dev.handoff.cli.text.Row;
import dev.handoff.status.ClusterHealth.Level;
import dev.handoff.status.ClusterHealth.Problem;
import dev.handoff.status.ClusterView.GroupView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists clusters one per line, worst first. */
public final class ClusterListText {

  private record Line(ClusterView view, ClusterHealth health) {}

  private ClusterListText() {}

  /**
   * Returns the lines, without newlines.
   *
   * @param columns of the screen; longer lines are wrapped
   */
  public static List<String> lines(List<ClusterView> views, int columns, AnsiColors colors) {
    List<Line> sorted =
        views.stream()
            .map(view -> new Line(view, ClusterHealth.of(view)))
            .sorted(
                Comparator.comparing((Line line) -> line.health().level())
                    .reversed()
                    .thenComparing(line -> line.view().cluster()))
            .toList();
    int width = views.stream().mapToInt(view -> view.cluster().length()).max().orElse(0) + 2;
    List<Row> rows = new ArrayList<>();
    rows.add(Row.heading(summary(sorted)));
    for (Line line : sorted) {
      String name = line.view().cluster();
      String padded = name + " ".repeat(width - name.length());
      rows.add(new Row(StatusText.mark(line.health().level()), 0, width, padded + text(line)));
    }
    return rows.stream().flatMap(row -> row.lines(columns, colors).stream()).toList();
  }

  private static String summary(List<Line> lines) {
    Map<Level, Integer> counts = new EnumMap<>(Level.class);
    lines.forEach(line -> counts.merge(line.health().level(), 1, Integer::sum));
    String counted =
        counts.entrySet().stream()
            .sorted(Map.Entry.<Level, Integer>comparingByKey().reversed())
            .map(entry -> entry.getValue() + " " + entry.getKey())
            .collect(Collectors.joining(", "));
    return lines.size() == 1 ? "1 cluster: " + counted : lines.size() + " clusters: " + counted;
  }

  private static String text(Line line) {
    String where =
        line.view().groups().stream().map(ClusterListText::where).collect(Collectors.joining(", "));
    String problems =
        line.health().troubles().stream().map(Problem::words).collect(Collectors.joining("; "));
    return problems.isEmpty() ? where : problems + " [" + where + "]";
  }

  private static String where(GroupView group) {
    return group.name() + " on " + (group.owner() == null ? "no node" : group.owner());
  }
}
