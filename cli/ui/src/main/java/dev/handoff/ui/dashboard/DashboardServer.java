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
 * Serves the read-only dashboard on loopback: one cluster, or a list that leads to each. The URL
 * contains a secret, because other local users can reach the port.
 */
public final class DashboardServer implements AutoCloseable {

  private static final byte[] LOOPBACK = {127, 0, 0, 1};
  private static final Pattern CLUSTER = Pattern.compile("cluster/([A-Za-z0-9-]+)/(.*)");

  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'",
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
  private final String key = LocalHttpServer.newToken();
  private final ClusterClient client;
  private final Time time;
  private final ClusterPage only;
  private final Map<String, ClusterPage> chosen = new ConcurrentHashMap<>();

  private DashboardServer(HttpServer server, ClusterClient client, Time time) {
    this.server = server;
    this.client = client;
    this.time = time;
    this.only = new ClusterPage(client, time);
  }

  /**
   * Starts the server.
   *
   * @param client the data source; closed with the server
   * @param port zero for any free port
   * @throws IOException if the port cannot be bound
   */
  public static DashboardServer open(ClusterClient client, int port, Time time) throws IOException {
    // Without it the kernel waits 40 ms for the second half of small answers.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port), 0);
    DashboardServer page = new DashboardServer(server, client, time);
    server.setExecutor(page.threads);
    server.createContext("/", page::answer);
    server.start();
    return page;
  }

  /** Returns the URL, which grants read access. */
  public URI address() {
    return URI.create("http://127.0.0.1:%d/%s/".formatted(server.getAddress().getPort(), key));
  }

  @Override
  public void close() {
    only.close();
    chosen.values().forEach(ClusterPage::close);
    server.stop(0);
    threads.shutdownNow();
    client.close();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      HEADERS.forEach(exchange.getResponseHeaders()::set);
      var headers = exchange.getRequestHeaders();
      RequestFilter.Request request =
          new RequestFilter.Request(
              exchange.getRequestMethod(),
              headers.getFirst("Host"),
              headers.getFirst("Origin"),
              headers.getFirst("Sec-Fetch-Site"),
              headers.getFirst("Sec-Fetch-Mode"));
      String objection = RequestFilter.objection(request).orElse(null);
      String path = exchange.getRequestURI().getPath();
      if (objection != null) {
        DashboardResponse.text(403, objection).send(exchange);
      } else if (path.equals("/" + key)) {
        exchange.getResponseHeaders().set("Location", "/" + key + "/");
        DashboardResponse.text(308, "add a trailing slash").send(exchange);
      } else if (!isKnown(path)) {
        DashboardResponse.text(404, "not found; use the URL that was printed at startup")
            .send(exchange);
      } else {
        serve(exchange, path.substring(key.length() + 2));
      }
    }
  }

  /** Checks the secret in constant time. */
  private boolean isKnown(String path) {
    byte[] wanted = ("/" + key + "/").getBytes(StandardCharsets.UTF_8);
    byte[] given = path.getBytes(StandardCharsets.UTF_8);
    return given.length >= wanted.length
        && MessageDigest.isEqual(wanted, Arrays.copyOf(given, wanted.length));
  }

  private void serve(HttpExchange exchange, String path) throws IOException {
    Matcher ofOne = CLUSTER.matcher(path);
    if (ofOne.matches()) {
      chosen
          .computeIfAbsent(ofOne.group(1), name -> new ClusterPage(client.select(name), time))
          .serve(exchange, ofOne.group(2));
    } else if (path.equals("clusters")) {
      clusters().send(exchange);
    } else if (path.isEmpty() && hasSeveral()) {
      Assets.get("list.html").send(exchange);
    } else {
      only.serve(exchange, path);
    }
  }

  private boolean hasSeveral() {
    try {
      return client.isAboutSeveral();
    } catch (ClusterClientException _) {
      return true; // The list says what is wrong, and works for any number of clusters later.
    }
  }

  /** What the list shows. */
  record Overview(String where, String summary, List<ClusterListText.Entry> clusters) {}

  private DashboardResponse clusters() {
    try {
      List<ClusterListText.Entry> entries = ClusterListText.worstFirst(client.overview());
      return DashboardResponse.json(
          Json.write(new Overview(client.where(), ClusterListText.summary(entries), entries)));
    } catch (ClusterClientException e) {
      return DashboardResponse.text(503, String.valueOf(e.getMessage()));
    }
  }
}
