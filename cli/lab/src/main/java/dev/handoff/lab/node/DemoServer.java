package dev.handoff.lab.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * A minimal web server that responds with its node's name. A spec starts it as {@code
 * handoff-demo-server}. The port is its only argument, or {@code HANDOFF_PORT}.
 *
 * <p>The server exits when the process named by {@code HANDOFF_LAB_PID} exits. While the file named
 * by {@code HANDOFF_FAULT} exists, the server responds with the status in that file. So the fault
 * survives a restart, like a broken deployment.
 */
public final class DemoServer {

  /** The command name by which a spec starts the demo server. */
  public static final String COMMAND = "handoff-demo-server";

  /** The environment variable with the node's name, which the server includes in its responses. */
  public static final String NODE_ENV = "HANDOFF_NODE";

  /** The environment variable with the port to listen on, which is used if no argument is given. */
  public static final String PORT_ENV = "HANDOFF_PORT";

  /**
   * The environment variable with the path of a file that contains the HTTP status to return.
   * Without that file, the status is 200.
   */
  public static final String FAULT_FILE_ENV = "HANDOFF_FAULT";

  /**
   * The environment variable with the lab's process ID. The server exits when that process exits.
   */
  public static final String LAB_PID_ENV = "HANDOFF_LAB_PID";

  private static final int EXIT_BAD_USAGE = 2;

  /** Maximum concurrent responses. Further requests queue and use little memory. */
  private static final int THREADS = 8;

  private final String node;
  private final @Nullable Path faultFile;

  private DemoServer(String node, @Nullable Path faultFile) {
    this.node = node;
    this.faultFile = faultFile;
  }

  /**
   * Runs the demo server until it is killed or the lab exits. The optional argument is the port.
   *
   * @throws IOException if the server cannot listen on the port
   */
  public static void main(String[] args) throws IOException {
    Map<String, String> environment = System.getenv();
    Optional<Integer> port = parsePort(args, environment.get(PORT_ENV));
    if (port.isEmpty()) {
      System.err.println("usage: " + COMMAND + " PORT, from 1 to 65535");
      System.exit(EXIT_BAD_USAGE);
    }
    ParentBoundProcess.exitWithLab();
    String faultFile = environment.get(FAULT_FILE_ENV);
    start(
        port.orElseThrow(),
        environment.getOrDefault(NODE_ENV, "this machine"),
        faultFile == null ? null : Path.of(faultFile));
  }

  /** Starts a demo server on a loopback port. */
  static HttpServer start(int port, String node, @Nullable Path faultFile) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    HttpServer server = HttpServer.create(address, 0);
    DemoServer demo = new DemoServer(node, faultFile);
    server.createContext("/", demo::handleRequest);
    server.setExecutor(Executors.newFixedThreadPool(THREADS, DemoServer::newWorkerThread));
    server.start();
    return server;
  }

  private static Thread newWorkerThread(Runnable work) {
    return Thread.ofPlatform().daemon().name("answer").unstarted(work);
  }

  private static Optional<Integer> parsePort(String[] args, @Nullable String environmentValue) {
    String text = args.length == 1 ? args[0] : environmentValue;
    if (args.length > 1 || text == null) {
      return Optional.empty();
    }
    try {
      int port = Integer.parseInt(text);
      return port > 0 && port < 65_536 ? Optional.of(port) : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private void handleRequest(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      int status = readResponseStatus();
      String text = status == 200 ? "served by " + node : node + " answers " + status;
      byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private int readResponseStatus() throws IOException {
    if (faultFile == null || !Files.exists(faultFile)) {
      return 200;
    }
    return Integer.parseInt(Files.readString(faultFile).strip());
  }
}
