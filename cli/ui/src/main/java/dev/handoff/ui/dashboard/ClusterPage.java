package dev.handoff.ui.dashboard;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.controller.port.Time;
import dev.handoff.events.json.Json;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import java.io.IOException;

/** Answers the requests of the page that shows one cluster. */
final class ClusterPage implements AutoCloseable {

  private static final String EXPLAIN_PATH_PREFIX = "explain/";

  private final ClusterClient client;
  private final Time time;
  private final SnapshotPublisher publisher;

  /**
   * Creates the page. The page polls the cluster only while a browser is watching, and never closes
   * the client.
   */
  ClusterPage(ClusterClient client, Time time) {
    this.client = client;
    this.time = time;
    this.publisher = new SnapshotPublisher(client, time);
  }

  @Override
  public void close() {
    publisher.close();
  }

  /** Handles an HTTP request whose path is given relative to this page's URL. */
  void serve(HttpExchange exchange, String path) throws IOException {
    if (path.equals("events") && exchange.getRequestMethod().equals("GET")) {
      new EventStream(publisher).send(exchange);
    } else {
      buildResponse(path, Query.parse(exchange.getRequestURI())).send(exchange);
    }
  }

  private DashboardResponse buildResponse(String path, Query query) throws IOException {
    try {
      if (path.startsWith(EXPLAIN_PATH_PREFIX)) {
        String group = path.substring(EXPLAIN_PATH_PREFIX.length());
        return DashboardResponse.json(Json.write(client.explain(group)));
      }
      return switch (path) {
        case "state" -> buildStateResponse();
        case "report" -> buildReportResponse(query);
        default -> Assets.responseFor(path);
      };
    } catch (ClusterClientException e) {
      return DashboardResponse.text(e.isRefused() ? 404 : 503, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      // Send an unexpected exception to the browser as status 500. Otherwise the connection would
      // close without an error message.
      return DashboardResponse.text(500, e.getClass().getSimpleName() + ": " + e.getMessage());
    }
  }

  private DashboardResponse buildStateResponse() throws ClusterClientException {
    DashboardSnapshot snapshot = new ClusterPoller(client, time).poll();
    if (snapshot.state() == null) {
      throw new ClusterClientException(String.valueOf(snapshot.error()), false);
    }
    return DashboardResponse.json(Json.write(snapshot.state()));
  }

  private DashboardResponse buildReportResponse(Query query) throws ClusterClientException {
    Long epoch;
    try {
      epoch = query.get("epoch") == null ? null : Long.valueOf(query.get("epoch"));
    } catch (NumberFormatException e) {
      return DashboardResponse.text(400, "epoch must be a number");
    }
    HandoverReport report = HandoverReport.of(client, query.get("group"), epoch);
    return DashboardResponse.htmlDownload(ReportPage.renderHtml(report), report.fileName());
  }
}
