package dev.handoff.lab.command;

import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.OperatorCommand;
import dev.handoff.lab.Lab;
import dev.handoff.lab.LabListener;
import dev.handoff.lab.client.LabClient;
import dev.handoff.lab.client.LabFile;
import dev.handoff.lab.client.OperatorEndpoint;
import dev.handoff.lab.cloud.EmbeddedCloud;
import dev.handoff.ui.dashboard.DashboardServer;
import dev.handoff.ui.http.LocalHttpServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A running lab with its API server and optional dashboard. All of them stop when the session is
 * closed or this process exits.
 */
public final class LabSession implements AutoCloseable {

  private final LocalHttpServer server;
  private final Lab lab;
  private final LabClient client;
  private final LabFile file;
  private final @Nullable DashboardServer dashboardServer;
  private final Thread shutdownHook = new Thread(this::shutDown, "lab-shutdown");
  private boolean isShutDown;

  /**
   * The settings of a lab session.
   *
   * @param poweredOffNodes the nodes that are not booted at the start
   * @param schedule the interval between scheduled evaluations
   * @param externalCloud the external API server, or null to use the embedded cloud
   * @param dashboardPort the dashboard's port, or null to serve no dashboard
   */
  public record Settings(
      Set<String> poweredOffNodes,
      Duration schedule,
      @Nullable ExternalCloud externalCloud,
      @Nullable Integer dashboardPort) {}

  private LabSession(OperatorCommand.Apply initialApply, Settings settings, LabListener listener)
      throws IOException {
    ExternalCloud externalCloud = settings.externalCloud();
    server = LocalHttpServer.open();
    lab =
        Lab.start(
            initialApply,
            settings.poweredOffNodes(),
            externalCloud == null
                ? (alerts, urgent, machines) -> new EmbeddedCloud(server, alerts, urgent, machines)
                : externalCloud.factory(listener),
            settings.schedule(),
            listener);
    String token = LocalHttpServer.newToken();
    OperatorEndpoint.registerHandlers(server, lab, token);
    file = LabFile.write(LabFile.directory(), initialApply.spec().cluster(), server.url(), token);
    long pid = ProcessHandle.current().pid();
    client =
        new LabClient(
            new LabFile.Endpoint(initialApply.spec().cluster(), pid, server.url(), token));
    dashboardServer =
        settings.dashboardPort() == null ? null : startDashboard(settings.dashboardPort());
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /**
   * Starts the dashboard server, which reads the cluster through the lab's API like any other
   * client.
   */
  private DashboardServer startDashboard(int port) throws IOException {
    try {
      return DashboardServer.open(client, port, new SystemTime());
    } catch (IOException e) {
      shutDown();
      throw new IOException("cannot listen on port %d of 127.0.0.1".formatted(port), e);
    }
  }

  /**
   * Starts a lab, and applies its first spec.
   *
   * @throws IOException if the lab cannot write its files, open a port or start a beacon
   */
  public static LabSession start(
      OperatorCommand.Apply initialApply, Settings settings, LabListener listener)
      throws IOException {
    return new LabSession(initialApply, settings, listener);
  }

  /**
   * Returns the lab's startup notes for the user, including the dashboard's address if there is a
   * dashboard.
   */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(lab.notes());
    if (dashboardServer != null) {
      notes.add("The page is " + dashboardServer.address());
    }
    return notes;
  }

  /**
   * Returns a client of this lab's API, of the same kind that other {@code handoff} commands use.
   */
  public LabClient client() {
    return client;
  }

  public Lab lab() {
    return lab;
  }

  @Override
  public void close() {
    shutDown();
  }

  /**
   * Stops the lab and its servers. Only the first call has an effect, because both {@link #close}
   * and the shutdown hook call this method.
   */
  private synchronized void shutDown() {
    if (!isShutDown) {
      isShutDown = true;
      if (dashboardServer != null) {
        dashboardServer.close();
      }
      lab.close();
      server.close();
      file.close();
    }
  }
}
