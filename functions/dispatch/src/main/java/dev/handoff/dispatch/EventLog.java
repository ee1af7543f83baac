package dev.handoff.dispatch;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The log of one invocation: one line of JSON for each event, so that a search can find all lines
 * of a cluster or of a request.
 */
public final class EventLog {

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  private final Consumer<String> lines;
  private final String requestId;

  /**
   * Creates a log.
   *
   * @param lines receives each line without its terminator; must be thread-safe
   * @param requestId the ID of the invocation
   */
  public EventLog(Consumer<String> lines, String requestId) {
    this.lines = lines;
    this.requestId = requestId;
  }

  /** Logs a normal event. */
  public void info(String event, Map<String, ?> fields) {
    writeLogLine("info", event, fields);
  }

  /** Logs an event that needs an operator's attention. */
  public void error(String event, Map<String, ?> fields) {
    writeLogLine("error", event, fields);
  }

  private void writeLogLine(String level, String event, Map<String, ?> fields) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("level", level);
    line.put("event", event);
    line.put("request", requestId);
    line.putAll(new TreeMap<>(fields));
    lines.accept(GSON.toJson(line));
  }
}
