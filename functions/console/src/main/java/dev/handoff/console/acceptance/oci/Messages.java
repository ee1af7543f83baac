package dev.handoff.console.acceptance.oci;

import dev.handoff.console.acceptance.NodeClock;
import dev.handoff.console.acceptance.Poller;
import dev.handoff.console.acceptance.Poller.Look;
import dev.handoff.controller.port.Time;
import dev.handoff.status.client.ClusterClientException;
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
 * Objects by which the run sends orders to its machines and gets their answers. Each has a URL of
 * its own that needs no credentials. The machines' side is {@code orders.sh} of the Terraform
 * module.
 */
final class Messages implements AutoCloseable {

  private static final Duration CALL = Duration.ofSeconds(10);

  /** A machine looks each second, and carries an order out at once. */
  private static final Duration ANSWER = Duration.ofMinutes(1);

  private final Map<String, URI> urls;
  private final Poller waiting;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(CALL).build();

  /**
   * @param urls by the name of a machine
   */
  Messages(Map<String, URI> urls, Time time) {
    this.urls = Map.copyOf(urls);
    this.waiting = new Poller(time);
  }

  /**
   * Gives an order, and waits until it was carried out.
   *
   * @param word one that {@code orders.sh} knows
   * @return when that was, on the machine's clock
   */
  Instant order(String machine, String word) throws ClusterClientException {
    String id = UUID.randomUUID().toString();
    send(
        HttpRequest.newBuilder(urls.get(machine))
            .PUT(HttpRequest.BodyPublishers.ofString("order " + id + " " + word)));
    return waiting.until(
        machine + " has carried out the order '" + word + "'",
        ANSWER,
        () -> {
          String[] answer = read(machine).strip().split(" ", -1);
          return answer.length == 3 && answer[0].equals("done") && answer[1].equals(id)
              ? Look.found(NodeClock.read(answer[2]))
              : Look.missing("no answer yet");
        });
  }

  /** What lies there now. */
  String read(String machine) throws ClusterClientException {
    return send(HttpRequest.newBuilder(urls.get(machine)).GET());
  }

  private String send(HttpRequest.Builder request) throws ClusterClientException {
    try {
      HttpResponse<String> answer =
          http.send(request.timeout(CALL).build(), BodyHandlers.ofString());
      if (answer.statusCode() / 100 != 2) {
        throw new ClusterClientException(
            "the object of a machine: status " + answer.statusCode(), false);
      }
      return answer.body();
    } catch (IOException e) {
      throw new ClusterClientException("the object of a machine cannot be reached: " + e, false);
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
