package dev.handoff.packages.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Requests {@code http://VIP/} every 10 ms on a new connection, regardless of earlier requests. */
final class Clients implements AutoCloseable {

  private static final int POLL_MILLIS = 10;
  private static final int TIMEOUT_MILLIS = 1_000;
  private static final String REQUEST = "GET / HTTP/1.0\r\nHost: vip\r\n\r\n";

  /**
   * A successful response.
   *
   * @param asked monotonic time of the request
   * @param answered monotonic time of completion; may include retransmissions while no node had the
   *     address
   * @param node the responding node
   */
  record Answer(long asked, long answered, String node) {}

  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final List<Answer> answers = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  private final ScheduledFuture<?> asking =
      clock.scheduleAtFixedRate(
          () -> Thread.startVirtualThread(this::ask), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);

  private void ask() {
    long asked = System.nanoTime();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(Namespaces.VIP, 80), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      OutputStream out = socket.getOutputStream();
      out.write(REQUEST.getBytes(StandardCharsets.US_ASCII));
      InputStream in = socket.getInputStream();
      String answer = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
      if (answer.startsWith("HTTP/1.1 200 ")) {
        add(
            new Answer(
                asked, System.nanoTime(), answer.substring(answer.lastIndexOf("\r\n")).strip()));
      } else {
        fail(answer.lines().findFirst().orElse("no answer"));
      }
    } catch (IOException e) {
      fail(e.toString());
    }
  }

  /** Returns why requests have failed so far, one entry each. */
  synchronized List<String> failures() {
    return List.copyOf(failures);
  }

  private synchronized void fail(String why) {
    failures.add(why);
  }

  private synchronized void add(Answer answer) {
    answers.add(answer);
  }

  /** Returns the successful responses to requests since a time, in request order. */
  synchronized List<Answer> since(long moment) {
    return answers.stream()
        .filter(answer -> answer.asked >= moment)
        .sorted(Comparator.comparingLong(Answer::asked))
        .toList();
  }

  @Override
  public void close() {
    asking.cancel(false);
    clock.shutdown();
  }
}
