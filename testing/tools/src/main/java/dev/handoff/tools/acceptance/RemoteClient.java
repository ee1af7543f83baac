package dev.handoff.tools.acceptance;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.handoff.tools.acceptance.Testbed.Client;
import dev.handoff.ui.client.ClusterClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * The client on the run's third instance. It polls an address that is reachable only inside the
 * network. See {@code client.py} in the Terraform module for its output format.
 */
public final class RemoteClient implements Client {

  /** The client notes no shorter interruption. */
  static final Duration SHORTEST_GAP = Duration.ofMillis(500);

  private static final double STEADY_SECONDS = 1;

  /** The client writes its file ten times a second. */
  private static final double FRESH_SECONDS = 1;

  private final Source source;
  private final String url;
  private double marked;

  /** Reads the file of the client. */
  @FunctionalInterface
  public interface Source {
    /**
     * Returns the content of the client's file.
     *
     * @throws ClusterClientException if the file cannot be fetched
     */
    String read() throws ClusterClientException;
  }

  /**
   * Creates a client whose measurements come from another machine.
   *
   * @param url the polled URL to report on
   */
  public RemoteClient(Source source, String url) {
    this.source = source;
    this.url = url;
  }

  @Override
  public void mark() throws ClusterClientException {
    marked = read().get("now").getAsDouble();
  }

  @Override
  public boolean isServed() throws ClusterClientException {
    JsonObject all = read();
    JsonObject seen = seen(all);
    if (!(seen.get("last") instanceof JsonPrimitive last)) {
      return false; // No response yet.
    }
    double lastGap = 0;
    for (JsonElement gap : seen.getAsJsonArray("gaps")) {
      lastGap = Math.max(lastGap, end(gap));
    }
    return all.get("now").getAsDouble() - last.getAsDouble() < FRESH_SECONDS
        && last.getAsDouble() - lastGap >= STEADY_SECONDS;
  }

  @Override
  public Duration waited() throws ClusterClientException {
    return Duration.ofMillis(
        Math.round(longestGap().map(RemoteClient::length).orElse(0.0) * 1_000));
  }

  @Override
  public Optional<Instant> resumed() throws ClusterClientException {
    return longestGap().map(gap -> Instant.ofEpochMilli(Math.round(end(gap) * 1_000)));
  }

  private Optional<JsonElement> longestGap() throws ClusterClientException {
    return seen(read()).getAsJsonArray("gaps").asList().stream()
        .filter(gap -> end(gap) >= marked)
        .max(Comparator.comparingDouble(RemoteClient::length));
  }

  private static double length(JsonElement gap) {
    return end(gap) - gap.getAsJsonArray().get(0).getAsDouble();
  }

  private static double end(JsonElement gap) {
    JsonArray pair = gap.getAsJsonArray();
    return pair.get(1).getAsDouble();
  }

  private JsonObject read() throws ClusterClientException {
    String text = source.read();
    try {
      return JsonParser.parseString(text).getAsJsonObject();
    } catch (JsonParseException | IllegalStateException e) {
      throw new ClusterClientException("the client instance wrote invalid JSON: " + text, false);
    }
  }

  private JsonObject seen(JsonObject all) throws ClusterClientException {
    if (all.getAsJsonObject("urls").get(url) instanceof JsonObject seen) {
      return seen;
    }
    throw new ClusterClientException(
        "the client instance does not poll " + url + ": " + all, false);
  }

  @Override
  public String place() {
    return "another instance of the network";
  }
}
