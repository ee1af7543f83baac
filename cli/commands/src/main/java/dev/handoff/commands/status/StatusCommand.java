package dev.handoff.commands.status;

import com.google.gson.JsonObject;
import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.commands.installation.InstallationClient;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.TerminalOptions;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ClusterHealth;
import dev.handoff.ui.status.ClusterListText;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.StatusText;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.JsonLine;
import dev.handoff.ui.text.LineWrapper;
import dev.handoff.ui.text.RelativeTime;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows a cluster's health, and the node on which each group runs. */
@Command(
    name = "status",
    description = {
      "Show the health of a cluster and where its addresses are.",
      "The output also includes the nodes that could take over, the failure counts, and"
          + " any manual moves and bans. If there are several clusters and you have not selected"
          + " one, the command prints one line per cluster.",
      "Lines are marked '+' (healthy), '~' (moving), '!' (warning) or 'x' (failure). The"
          + " exit code is 1 if any group is out of service or its state is unknown. Groups that"
          + " you have stopped in the spec do not count."
    },
    footer = "handoff status --deployment deployment.json --watch")
public final class StatusCommand extends BaseCommand {

  private static final long REFRESH_MILLIS = 1_000;

  @Mixin private final TargetOptions connection;

  @Mixin private final TerminalOptions terminal;

  @Option(names = "--watch", description = "Refresh every second until you press q or Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--all",
      description = "Print one line per cluster, starting with the least healthy.")
  private boolean all;

  @Option(names = "--json", description = "Print one line of JSON per cluster.")
  private boolean json;

  public StatusCommand(TargetOptions connection, TerminalOptions terminal) {
    this.connection = connection;
    this.terminal = terminal;
  }

  @Override
  public Integer call()
      throws NoControllerException,
          ClusterClientException,
          InvalidInputException,
          InterruptedException,
          IOException {
    try (ClusterClient controller = all ? connection.openAll() : connection.open()) {
      if (watch && !json && AnsiColors.isTerminal()) {
        watchInPlace(controller);
        return ExitCode.DONE;
      }
      int columns = terminal.columns();
      int code = printStatus(controller, columns);
      while (watch) {
        Thread.sleep(REFRESH_MILLIS);
        printStatus(controller, columns);
      }
      return code;
    }
  }

  private int printStatus(ClusterClient controller, int columns) throws ClusterClientException {
    boolean showsOverview = all || controller.coversSeveralClusters();
    List<ClusterView> views = readViews(controller, showsOverview);
    if (json) {
      for (ClusterView view : views) {
        JsonObject line = toJsonLine(view);
        if (showsOverview) {
          // Omit the field, because the overview of several clusters does not look up addresses. An
          // empty list would wrongly suggest that the cluster has no addresses.
          line.remove("addresses");
        }
        line.addProperty("location", controller.describeLocation());
        out().println(line);
      }
    } else {
      renderLines(controller, views, showsOverview, columns).forEach(out()::println);
    }
    out().flush();
    return exitCode(views);
  }

  /**
   * Returns the exit code of {@code handoff status}: 0 if every group is served or intentionally
   * stopped, otherwise 1.
   */
  public static int exitCode(List<ClusterView> views) {
    boolean served =
        views.stream()
            .flatMap(view -> view.groups().stream())
            .map(ClusterView.GroupView::availability)
            .allMatch(service ->
                service.outage() == null || service.outage() == ServiceStatus.Outage.INTENDED);
    return served ? ExitCode.DONE : ExitCode.FAILED;
  }

  private List<String> fetchStatusLines(ClusterClient controller, int columns)
      throws ClusterClientException {
    boolean showsOverview = all || controller.coversSeveralClusters();
    return renderLines(controller, readViews(controller, showsOverview), showsOverview, columns);
  }

  private static List<ClusterView> readViews(ClusterClient controller, boolean showsOverview)
      throws ClusterClientException {
    return showsOverview ? controller.overview() : List.of(controller.status());
  }

  /** Renders the status, followed by the installation that it was read from. */
  private List<String> renderLines(
      ClusterClient controller, List<ClusterView> views, boolean showsOverview, int columns) {
    List<String> lines =
        new ArrayList<>(
            showsOverview
                ? ClusterListText.renderLines(views, columns, terminal.colors())
                : StatusText.lines(views.getFirst(), columns, terminal.colors()));
    if (controller instanceof InstallationClient) {
      lines.addAll(List.of("", "Read from " + controller.describeLocation()));
    }
    return lines;
  }

  /** Refreshes the status, and keeps polling while the controller is unreachable. */
  private void watchInPlace(ClusterClient controller) throws ClusterClientException, IOException {
    List<String> lastStatus = fetchStatusLines(controller, terminal.columns());
    try (WatchScreen screen = WatchScreen.open()) {
      Instant lastReachedAt = Instant.now();
      List<String> shown = prependWatchHeader("", lastStatus, screen.columns());
      do {
        screen.show(shown);
        try {
          lastStatus = fetchStatusLines(controller, screen.columns());
          lastReachedAt = Instant.now();
          shown = prependWatchHeader("", lastStatus, screen.columns());
        } catch (ClusterClientException e) {
          String notice =
              "UNREACHABLE since "
                  + RelativeTime.formatTimestamp(lastReachedAt)
                  + ": "
                  + e.getMessage();
          shown = prependWatchHeader(terminal.colors().red(notice), lastStatus, screen.columns());
        }
      } while (screen.awaitNextFrame(REFRESH_MILLIS));
    }
  }

  private List<String> prependWatchHeader(String notice, List<String> lines, int columns) {
    List<String> frame = new ArrayList<>();
    frame.add(
        terminal
            .colors()
            .dim(
                RelativeTime.formatTimestamp(Instant.now()) + ", every second; q or Ctrl-C quits"));
    if (!notice.isEmpty()) {
      frame.add(notice);
    }
    connection
        .suggestedCommands()
        .formatNote()
        .ifPresent(note -> frame.addAll(LineWrapper.wrap("", "  ", note, columns)));
    frame.addAll(lines);
    return frame;
  }

  /** Returns the view as JSON, health first. See docs/reference/status.md. */
  public static JsonObject toJsonLine(ClusterView view) {
    return JsonLine.of("status", view.at())
        .withMembersOf(ClusterHealth.of(view))
        .withMembersOf(view)
        .build();
  }
}
