package dev.handoff.ui.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.handoff.controller.port.Time;
import dev.handoff.events.json.Json;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.http.LocalHttpServer;
import dev.handoff.ui.status.ClusterListText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the read-only dashboard on the loopback address. It shows one cluster, or a list with a
 * link to each cluster. The URL contains a secret, because other local users can reach the port.
 */
public final class DashboardServer implements AutoCloseable {

  private static final byte[] LOOPBACK = {127, 0, 0, 1};
  private static final Pattern CLUSTER_PATH = Pattern.compile("cluster/([A-Za-z0-9-]+)/(.*)");

  private static final Map<String, String> SECURITY_HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'self'; img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "no-referrer",
          "Cross-Origin-Opener-Policy",
          "same-origin",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Cache-Control",
          "no-store");

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final String urlSecret = LocalHttpServer.newToken();
  private final ClusterClient client;
  private final Time time;
  private final ClusterPage defaultPage;
  private final Map<String, ClusterPage> pagesByCluster = new ConcurrentHashMap<>();

  private DashboardServer(HttpServer server, ClusterClient client, Time time) {
    this.server = server;
    this.client = client;
    this.time = time;
    this.defaultPage = new ClusterPage(client, time);
  }

  /**
   * Starts the server.
   *
   * @param client the source of the cluster's state, which is closed when the server is closed
   * @param port the port to listen on, or 0 for any free port
   * @throws IOException if the port cannot be bound
   */
  public static DashboardServer open(ClusterClient client, int port, Time time) throws IOException {
    // Turn on TCP_NODELAY. Otherwise the kernel delays the second part of a small response by 40
    // ms.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port), 0);
    DashboardServer dashboard = new DashboardServer(server, client, time);
    server.setExecutor(dashboard.threads);
    server.createContext("/", dashboard::handleRequest);
    server.start();
    return dashboard;
  }

  /** Returns the dashboard's URL, including the secret that grants read access. */
  public URI address() {
    return URI.create(
        "http://127.0.0.1:%d/%s/".formatted(server.getAddress().getPort(), urlSecret));
  }

  @Override
  public void close() {
    defaultPage.close();
    pagesByCluster.values().forEach(ClusterPage::close);
    server.stop(0);
    threads.shutdownNow();
    client.close();
  }

  private void handleRequest(HttpExchange exchange) throws IOException {
    try (exchange) {
      SECURITY_HEADERS.forEach(exchange.getResponseHeaders()::set);
      var headers = exchange.getRequestHeaders();
      RequestFilter.Request request =
          new RequestFilter.Request(
              exchange.getRequestMethod(),
              headers.getFirst("Host"),
              headers.getFirst("Origin"),
              headers.getFirst("Sec-Fetch-Site"),
              headers.getFirst("Sec-Fetch-Mode"));
      String rejectionReason = RequestFilter.rejectionReason(request).orElse(null);
      String path = exchange.getRequestURI().getPath();
      if (rejectionReason != null) {
        DashboardResponse.text(403, rejectionReason).send(exchange);
      } else if (path.equals("/" + urlSecret)) {
        exchange.getResponseHeaders().set("Location", "/" + urlSecret + "/");
        DashboardResponse.text(308, "add a trailing slash").send(exchange);
      } else if (!startsWithSecret(path)) {
        DashboardResponse.text(404, "not found; use the URL that was printed at startup")
            .send(exchange);
      } else {
        routeRequest(exchange, path.substring(urlSecret.length() + 2));
      }
    }
  }

  /** Returns whether the path starts with the URL's secret. The comparison takes constant time. */
  private boolean startsWithSecret(String path) {
    byte[] expected = ("/" + urlSecret + "/").getBytes(StandardCharsets.UTF_8);
    byte[] given = path.getBytes(StandardCharsets.UTF_8);
    return given.length >= expected.length
        && MessageDigest.isEqual(expected, Arrays.copyOf(given, expected.length));
  }

  private void routeRequest(HttpExchange exchange, String path) throws IOException {
    Matcher clusterPath = CLUSTER_PATH.matcher(path);
    if (clusterPath.matches()) {
      pagesByCluster
          .computeIfAbsent(
              clusterPath.group(1), name -> new ClusterPage(client.forCluster(name), time))
          .serve(exchange, clusterPath.group(2));
    } else if (path.equals("clusters")) {
      buildClusterListResponse().send(exchange);
    } else if (path.isEmpty() && shouldShowClusterList()) {
      Assets.responseFor("list.html").send(exchange);
    } else {
      defaultPage.serve(exchange, path);
    }
  }

  private boolean shouldShowClusterList() {
    try {
      return client.coversSeveralClusters();
    } catch (ClusterClientException _) {
      // Show the list page, because it displays the error, and works for any number of clusters
      // once the error is gone.
      return true;
    }
  }

  /** The data for the page that lists all clusters. */
  record Overview(String where, String summary, List<ClusterListText.Entry> clusters) {}

  private DashboardResponse buildClusterListResponse() {
    try {
      List<ClusterListText.Entry> entries = ClusterListText.entriesWorstFirst(client.overview());
      return DashboardResponse.json(
          Json.write(
              new Overview(
                  client.describeLocation(), ClusterListText.summarizeHealth(entries), entries)));
    } catch (ClusterClientException e) {
      return DashboardResponse.text(503, String.valueOf(e.getMessage()));
    }
  }
}
