package dev.handoff.ui.dashboard;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams server-sent events to one browser: {@code state} for a new state, {@code beats} after a
 * successful poll, and {@code poll-error} after a failed poll. Each connection starts with the full
 * state, so a browser can simply reconnect.
 */
final class EventStream {

  /** The directive that makes the browser reconnect one second after losing the stream. */
  private static final String RETRY_DIRECTIVE = "retry: 1000\n\n";

  /**
   * The longest time between two writes to the stream. Regular writes are needed, because only a
   * write detects that the browser has disconnected.
   */
  private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(5);

  /**
   * How far each event's heartbeats reach back before the previous poll. Without this overlap, a
   * heartbeat would be lost if its estimated time is slightly before a poll that did not see it
   * yet.
   */
  private static final Duration OVERLAP = Duration.ofSeconds(2);

  private final SnapshotPublisher publisher;
  private long sentPollNumber;
  private long sentStateNumber;
  private @Nullable Instant sentUntil;

  EventStream(SnapshotPublisher publisher) {
    this.publisher = publisher;
  }

  /** The heartbeats since the previous event, with some overlap. */
  record Beats(Instant at, long pollIntervalMillis, List<BeatTrace> beatTraces) {}

  /** The error of a failed poll. */
  record PollError(Instant at, long pollIntervalMillis, String message) {}

  /** Sends events until the browser disconnects or the server closes. */
  void send(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream; charset=utf-8");
    exchange.sendResponseHeaders(200, 0);
    sentPollNumber = publisher.addWatcher();
    try (OutputStream out = exchange.getResponseBody()) {
      writeAndFlush(out, RETRY_DIRECTIVE);
      while (!publisher.isClosed()) {
        DashboardSnapshot snapshot =
            publisher.awaitSnapshotAfter(sentPollNumber, KEEP_ALIVE_INTERVAL);
        writeAndFlush(
            out,
            snapshot.number() > sentPollNumber ? formatUnsentEvents(snapshot) : ": waiting\n\n");
      }
    } catch (InterruptedException e) {
      // End the stream, because an interrupt means that the dashboard server is closing.
      Thread.currentThread().interrupt();
    } finally {
      publisher.removeWatcher();
    }
  }

  /** Returns the events that this browser has not received. */
  private String formatUnsentEvents(DashboardSnapshot snapshot) {
    StringBuilder events = new StringBuilder();
    sentPollNumber = snapshot.number();
    DashboardState state = snapshot.state();
    if (state != null && snapshot.stateNumber() != sentStateNumber) {
      sentStateNumber = snapshot.stateNumber();
      events.append(formatEvent("state", Json.write(state)));
    }
    long pollInterval = snapshot.pollInterval().toMillis();
    String error = snapshot.error();
    if (error != null) {
      return events
          .append(
              formatEvent(
                  "poll-error", Json.write(new PollError(snapshot.at(), pollInterval, error))))
          .toString();
    }
    List<BeatTrace> beatTraces =
        snapshot.beatTraces().stream().map(trace -> trace.withTicksSince(sentUntil)).toList();
    sentUntil = snapshot.at().minus(OVERLAP);
    return events
        .append(
            formatEvent("beats", Json.write(new Beats(snapshot.at(), pollInterval, beatTraces))))
        .toString();
  }

  /** Formats an event. The JSON has no newlines, so one data line is enough. */
  private static String formatEvent(String name, String json) {
    return "event: " + name + "\ndata: " + json + "\n\n";
  }

  private static void writeAndFlush(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }
}
