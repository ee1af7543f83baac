package dev.handoff.ui.status;

import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.text.SuggestedCommands;
import dev.handoff.ui.status.ClusterHealth.Level;
import dev.handoff.ui.status.ClusterHealth.Problem;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists clusters one per line, worst first. */
public final class ClusterListText {

  /**
   * One cluster of the list.
   *
   * @param text a description of the cluster's problems and of each group's owner
   */
  public record Entry(String cluster, Level level, String text) {}

  private ClusterListText() {}

  /**
   * Renders the list of clusters as lines without line terminators.
   *
   * @param columns the screen width, at which longer lines are wrapped
   */
  public static List<String> renderLines(List<ClusterView> views, int columns, AnsiColors colors) {
    List<Entry> sorted = entriesWorstFirst(views);
    int width = views.stream().mapToInt(view -> view.cluster().length()).max().orElse(0) + 2;
    List<Row> rows = new ArrayList<>();
    rows.add(Row.heading(summarizeHealth(sorted)));
    for (Entry line : sorted) {
      String name = line.cluster();
      String padded = name + " ".repeat(width - name.length());
      rows.add(new Row(StatusText.statusMarkFor(line.level()), 0, width, padded + line.text()));
    }
    return rows.stream().flatMap(row -> row.renderLines(columns, colors).stream()).toList();
  }

  /** Returns an entry for each cluster, the worst first, and otherwise by name. */
  public static List<Entry> entriesWorstFirst(List<ClusterView> views) {
    return views.stream()
        .map(ClusterListText::buildClusterEntry)
        .sorted(Comparator.comparing(Entry::level).reversed().thenComparing(Entry::cluster))
        .toList();
  }

  /** Returns a line such as {@code 3 clusters: 1 DOWN, 2 OK}. */
  public static String summarizeHealth(List<Entry> entries) {
    Map<Level, Integer> counts = new EnumMap<>(Level.class);
    entries.forEach(line -> counts.merge(line.level(), 1, Integer::sum));
    String counted =
        counts.entrySet().stream()
            .sorted(Map.Entry.<Level, Integer>comparingByKey().reversed())
            .map(entry -> entry.getValue() + " " + entry.getKey())
            .collect(Collectors.joining(", "));
    return entries.size() == 1 ? "1 cluster: " + counted : entries.size() + " clusters: " + counted;
  }

  private static Entry buildClusterEntry(ClusterView view) {
    ClusterHealth health = ClusterHealth.of(view);
    String groupLocations =
        view.groups().stream()
            .map(ClusterListText::describeGroupLocation)
            .collect(Collectors.joining(", "));
    String problems =
        Stream.concat(
                view.alerts().stream().map(OpenAlert::describe),
                health.problems().stream().map(Problem::message))
            .collect(Collectors.joining("; "));
    return new Entry(
        view.cluster(),
        health.level(),
        problems.isEmpty()
            ? groupLocations
            : SuggestedCommands.ofCluster(view.cluster()).complete(problems)
                + " ["
                + groupLocations
                + "]");
  }

  private static String describeGroupLocation(GroupView group) {
    return group.name() + " on " + (group.owner() == null ? "no node" : group.owner());
  }
}
