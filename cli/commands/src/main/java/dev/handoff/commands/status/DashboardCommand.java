package dev.handoff.commands.status;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.text.SuggestedCommands;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.DashboardServer;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows a cluster in the browser. */
@Command(
    name = "dashboard",
    description = {
      "Show a cluster live in your browser.",
      "The dashboard shows where each group runs and why, the heartbeats of the nodes, and"
          + " the events of the last 24 hours. If there are several clusters, it opens with a"
          + " list of them.",
      "The dashboard is read-only, uses your credentials, and is reachable only from this"
          + " machine. Press Ctrl-C to stop it."
    },
    footer = "handoff dashboard --deployment deployment.json")
public final class DashboardCommand extends BaseCommand {

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "8421",
      description = "The port on 127.0.0.1, or 0 for any free port. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Mixin private final TargetOptions connection;

  public DashboardCommand(TargetOptions connection) {
    this.connection = connection;
  }

  @Override
  public Integer call() throws NoControllerException, InvalidInputException {
    ClusterClient client = connection.openAll();
    try (DashboardServer server = startServer(client, port)) {
      if (connection.cluster() != null) {
        warnIfUnreadable(client);
      }
      out().println(server.address());
      out().flush();
      noteConnectionOptions(client);
      new CountDownLatch(1).await(); // Keep serving the dashboard until the process is stopped.
    } catch (InterruptedException e) {
      // Exit normally, because an interrupt is how a caller in the same process stops the
      // dashboard.
      Thread.currentThread().interrupt();
    }
    return ExitCode.DONE;
  }

  /** Names the options that the commands on the dashboard's pages need. */
  private void noteConnectionOptions(ClusterClient client) {
    Map<String, String> options = new LinkedHashMap<>(connection.suggestedCommands().options());
    try {
      if (client.coversSeveralClusters()) {
        options.put("--cluster", "NAME");
      }
    } catch (ClusterClientException _) {
      // The dashboard's first page shows this error.
    }
    new SuggestedCommands(options).formatNote().ifPresent(err()::println);
  }

  /**
   * Reports a mistyped cluster. The dashboard still runs, because the cluster may yet be created.
   */
  private void warnIfUnreadable(ClusterClient client) {
    try {
      client.record();
    } catch (ClusterClientException e) {
      err().println("warning: " + e.getMessage());
    }
  }

  /**
   * Starts the dashboard.
   *
   * @param client the source of the cluster's state, which is closed when the dashboard closes or
   *     fails to start
   */
  static DashboardServer startServer(ClusterClient client, int port)
      throws NoControllerException, InvalidInputException {
    if (port < 0 || port > 65_535) {
      client.close();
      throw new InvalidInputException("a port is a number from 0 to 65535, not " + port);
    }
    try {
      return DashboardServer.open(client, port, new SystemTime());
    } catch (IOException e) {
      client.close();
      throw new NoControllerException(
          "cannot listen on port %d of 127.0.0.1 (%s); use 0 for any free port"
              .formatted(port, e.getMessage()));
    }
  }
}
