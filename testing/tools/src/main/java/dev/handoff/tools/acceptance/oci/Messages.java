package dev.handoff.tools.acceptance.oci;

import dev.handoff.controller.port.Time;
import dev.handoff.tools.acceptance.NodeClock;
import dev.handoff.tools.acceptance.Poller;
import dev.handoff.tools.acceptance.Poller.PollResult;
import dev.handoff.ui.client.ClusterClientException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * Objects that carry orders to the run's machines, and their replies. Each has its own URL that
 * needs no credentials. The machines run {@code orders.sh} from the Terraform module.
 */
final class Messages implements AutoCloseable {

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /** A machine polls every second and executes an order immediately. */
  private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(1);

  private final Map<String, URI> urls;
  private final Poller poller;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(CALL_TIMEOUT).build();

  /**
   * Creates the messages for these machines.
   *
   * @param urls by the name of a machine
   */
  Messages(Map<String, URI> urls, Time time) {
    this.urls = Map.copyOf(urls);
    this.poller = new Poller(time);
  }

  /**
   * Sends an order and waits until it is executed.
   *
   * @param command a command of {@code orders.sh}
   * @return the execution time on the machine's clock
   */
  Instant order(String machine, String command) throws ClusterClientException {
    return execute(machine, command).time();
  }

  /** Sends an order, and returns what its command has printed. */
  String output(String machine, String command) throws ClusterClientException {
    return execute(machine, command).output();
  }

  private record Reply(Instant time, String output) {}

  private Reply execute(String machine, String command) throws ClusterClientException {
    String id = UUID.randomUUID().toString();
    send(
        HttpRequest.newBuilder(urls.get(machine))
            .PUT(HttpRequest.BodyPublishers.ofString("order " + id + " " + command)));
    return poller.until(
        machine + " has carried out the order '" + command + "'",
        REPLY_TIMEOUT,
        () -> {
          String[] answer = read(machine).split(" ", 4);
          return answer.length == 4 && answer[0].equals("done") && answer[1].equals(id)
              ? PollResult.found(new Reply(NodeClock.read(answer[2]), answer[3].strip()))
              : PollResult.missing("no answer yet");
        });
  }

  /** Returns the object's content. */
  String read(String machine) throws ClusterClientException {
    return send(HttpRequest.newBuilder(urls.get(machine)).GET());
  }

  private String send(HttpRequest.Builder request) throws ClusterClientException {
    try {
      HttpResponse<String> answer =
          http.send(request.timeout(CALL_TIMEOUT).build(), BodyHandlers.ofString());
      if (answer.statusCode() / 100 != 2) {
        throw new ClusterClientException(
            "a machine's message object returned status " + answer.statusCode(), false);
      }
      return answer.body();
    } catch (IOException e) {
      throw new ClusterClientException("a machine's message object is unreachable: " + e, false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while talking to a machine", e);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
