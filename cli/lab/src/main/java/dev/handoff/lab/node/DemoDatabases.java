package dev.handoff.lab.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Simulates the database of each group that follows a database's primary. Each node has a web
 * server that responds like Patroni's {@code /primary}: with 200 if the node is a primary, and
 * otherwise with 503.
 */
public final class DemoDatabases implements AutoCloseable {
  private record Member(String group, String node) {}

  private final Map<Member, HttpServer> servers = new HashMap<>();
  private final Map<String, List<String>> primaries = new ConcurrentHashMap<>();

  /** Makes these nodes the primaries of a group, and all others replicas. */
  public void elect(String group, List<String> nodes) {
    primaries.put(group, List.copyOf(nodes));
  }

  /** Makes a node the primary of a group that has had no election yet. */
  public void electInitialPrimary(String group, String node) {
    primaries.putIfAbsent(group, List.of(node));
  }

  /** Removes a node from the primaries of all groups, for example after it was powered off. */
  public void demote(String node) {
    primaries.replaceAll((_, nodes) -> nodes.stream().filter(n -> !n.equals(node)).toList());
  }

  /**
   * Returns the loopback port of a node's server, which is fixed for the run.
   *
   * @throws UncheckedIOException if no port is free
   */
  public synchronized int port(String group, String node) {
    return servers
        .computeIfAbsent(new Member(group, node), this::startServer)
        .getAddress()
        .getPort();
  }

  private HttpServer startServer(Member member) {
    try {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext("/", exchange -> handleRequest(member, exchange));
      server.start();
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException("no port for the database of " + member.node(), e);
    }
  }

  private void handleRequest(Member member, HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean elected = primaries.getOrDefault(member.group(), List.of()).contains(member.node());
      String text = elected ? "served by " + member.node() : member.node() + " is a replica";
      byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(elected ? 200 : 503, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public synchronized void close() {
    servers.values().forEach(server -> server.stop(0));
    servers.clear();
  }
}
