package dev.handoff.packages.network;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.handoff.testbed.Namespace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Gatherers;

/**
 * Requests a page every 10 ms on a new connection, regardless of earlier requests. The page is the
 * name of the node that serves it.
 */
final class Clients implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 1_000;
  private static final String REQUEST = "GET / HTTP/1.0\r\nHost: vip\r\n\r\n";

  /** The node that has answered, by the {@link System#nanoTime} of the request. */
  private final NavigableMap<Long, String> answers = new ConcurrentSkipListMap<>();

  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> asking;

  Clients(Namespace from, String server) {
    asking =
        clock.scheduleWithFixedDelay(
            () -> Thread.startVirtualThread(() -> ask(from, server)), 0, 10, MILLISECONDS);
  }

  private void ask(Namespace from, String server) {
    long asked = System.nanoTime();
    // A plain Socket would be created only when it connects, outside the namespace.
    try (Socket socket = from.open(SocketChannel::open).socket()) {
      socket.connect(new InetSocketAddress(server, 80), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(REQUEST.getBytes(US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      if (answer.startsWith("HTTP/1.1 200 ")) {
        answers.put(asked, answer.substring(answer.lastIndexOf("\r\n")).strip());
      } else {
        failures.add(answer.lines().findFirst().orElse("no answer"));
      }
    } catch (IOException | InterruptedException e) {
      failures.add(e.toString());
    }
  }

  /** Returns why requests have failed so far, one entry each. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  /**
   * Returns the total length of the outages that have ended. An outage is a time of more than a
   * second between two requests that were answered.
   */
  Duration sumOutages() {
    return answers.keySet().stream()
        .gather(Gatherers.windowSliding(2))
        .map(pair -> Duration.ofNanos(pair.getLast() - pair.getFirst()))
        .filter(gap -> gap.toMillis() > TIMEOUT_MILLIS)
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the nodes that have answered, in order, without consecutive duplicates. */
  List<String> servedBy() {
    return servedBy(answers);
  }

  /** Like {@link #servedBy()}, for the requests since a {@link System#nanoTime}. */
  List<String> servedSince(long moment) {
    return servedBy(answers.tailMap(moment));
  }

  private static List<String> servedBy(Map<Long, String> answers) {
    List<String> nodes = new ArrayList<>();
    for (String node : answers.values()) {
      if (nodes.isEmpty() || !nodes.getLast().equals(node)) {
        nodes.add(node);
      }
    }
    return nodes;
  }

  @Override
  public void close() {
    asking.cancel(false);
    clock.shutdown();
  }
}
