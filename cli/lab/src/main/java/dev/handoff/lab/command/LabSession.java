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

/** A lab and its servers. They end whenever this process ends. */
public final class LabSession implements AutoCloseable {

  private final LocalHttpServer server;
  private final Lab lab;
  private final LabClient client;
  private final LabFile file;
  private final @Nullable DashboardServer page;
  private final Thread shutdownHook = new Thread(this::end, "lab-shutdown");
  private boolean ended;

  /**
   * Lab settings.
   *
   * @param off nodes that stay off
   * @param schedule interval of scheduled evaluations
   * @param aws the API server; null for the embedded cloud
   * @param dashboard the dashboard port; null for none
   */
  public record Settings(
      Set<String> off,
      Duration schedule,
      @Nullable ExternalCloud aws,
      @Nullable Integer dashboard) {}

  private LabSession(OperatorCommand.Apply first, Settings settings, LabListener listener)
      throws IOException {
    ExternalCloud aws = settings.aws();
    server = LocalHttpServer.open();
    lab =
        Lab.start(
            first,
            settings.off(),
            aws == null
                ? (alerts, urgent, machines) -> new EmbeddedCloud(server, alerts, urgent, machines)
                : aws.factory(listener),
            settings.schedule(),
            listener);
    String token = LocalHttpServer.newToken();
    OperatorEndpoint.open(server, lab, token);
    file = LabFile.write(LabFile.directory(), first.spec().cluster(), server.url(), token);
    long pid = ProcessHandle.current().pid();
    client = new LabClient(new LabFile.Endpoint(first.spec().cluster(), pid, server.url(), token));
    page = settings.dashboard() == null ? null : page(settings.dashboard());
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** Opens the dashboard as an ordinary lab client. */
  private DashboardServer page(int port) throws IOException {
    try {
      return DashboardServer.open(client, port, new SystemTime());
    } catch (IOException e) {
      end();
      throw new IOException("cannot listen on port %d of 127.0.0.1".formatted(port), e);
    }
  }

  /**
   * Starts a lab, and applies its first spec.
   *
   * @throws IOException if the lab cannot write its files, open a port or start a beacon
   */
  public static LabSession start(
      OperatorCommand.Apply first, Settings settings, LabListener listener) throws IOException {
    return new LabSession(first, settings, listener);
  }

  /** Returns notes for the user. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(lab.notes());
    if (page != null) {
      notes.add("The page is " + page.address());
    }
    return notes;
  }

  /** Returns a client of this lab, as the commands use it. */
  public LabClient client() {
    return client;
  }

  public Lab lab() {
    return lab;
  }

  @Override
  public void close() {
    end();
  }

  /** Runs once, when the command ends or the process shuts down. */
  private synchronized void end() {
    if (!ended) {
      ended = true;
      if (page != null) {
        page.close();
      }
      lab.close();
      server.close();
      file.close();
    }
  }
}
