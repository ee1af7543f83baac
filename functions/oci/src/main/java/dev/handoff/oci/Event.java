package dev.handoff.oci;

import static dev.handoff.dispatch.EventJson.object;
import static dev.handoff.dispatch.EventJson.text;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.controller.Trigger;
import dev.handoff.dispatch.EventJson;
import dev.handoff.dispatch.OperatorEvent;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** An invocation payload. */
sealed interface Event {

  /** An alarm, or an empty call from Resource Scheduler. Evaluates all clusters. */
  record Schedule() implements Event {}

  /**
   * An urgent or periodic call from beacons, direct or through Connector Hub. It only triggers an
   * evaluation. The function reads the beats from the streams itself.
   *
   * @param clusters the clusters to evaluate
   * @param trigger urgent beat or periodic call
   * @param unreadable the error for each message that is not a beat
   */
  record Look(Set<String> clusters, Trigger trigger, List<String> unreadable) implements Event {
    public Look {
      clusters = Set.copyOf(clusters);
      unreadable = List.copyOf(unreadable);
    }
  }

  /** An operator command from the CLI. */
  record Operator(OperatorEvent asked) implements Event {}

  /** A permission check from {@code handoff doctor}. */
  record Doctor() implements Event {}

  /**
   * Parses an event.
   *
   * @throws MalformedEvent if its type is unknown; the message lists the expected types
   */
  static Event parse(String json) throws MalformedEvent {
    if (json.stripLeading().startsWith("[")) {
      return messages(json);
    }
    JsonObject event = json.isBlank() ? new JsonObject() : EventJson.parse(json);
    if (event.isEmpty()) {
      return new Schedule();
    }
    if (event.has("beat")) {
      return new Look(Set.of(cluster(event, "beat")), Trigger.BEAT, List.of());
    }
    if (event.has("tick")) {
      return new Look(Set.of(cluster(event, "tick")), Trigger.SCHEDULE, List.of());
    }
    if (event.has("operator")) {
      return new Operator(OperatorEvent.parse(event.get("operator")));
    }
    if (event.has("doctor")) {
      return new Doctor();
    }
    if (event.has("schedule") || event.get("alarmMetaData") instanceof JsonArray) {
      return new Schedule();
    }
    throw new MalformedEvent(
        "neither a beacon's call (\"beat\", \"tick\"), nor a schedule's (\"schedule\"), nor an"
            + " alarm's message (\"alarmMetaData\"), nor an operator's (\"operator\"), nor a check"
            + " (\"doctor\"), nor messages of a stream (an array); it has "
            + event.keySet());
  }

  private static String cluster(JsonObject event, String member) throws MalformedEvent {
    String cluster = text(object(event, member), "cluster");
    if (cluster.isEmpty()) {
      throw new MalformedEvent("\"" + member + "\" must name a \"cluster\"");
    }
    return cluster;
  }

  /**
   * Parses a Connector Hub batch: an array of objects, each with a base64 {@code value}.
   *
   * @see <a href="https://docs.oracle.com/en-us/iaas/Content/connector-hub/overview.htm">Connector
   *     Hub</a>
   */
  private static Event messages(String json) throws MalformedEvent {
    JsonArray array;
    try {
      array = JsonParser.parseString(json).getAsJsonArray();
    } catch (JsonParseException | IllegalStateException e) {
      throw new MalformedEvent("the event is not a JSON array: " + e.getMessage(), e);
    }
    Set<String> clusters = new TreeSet<>();
    List<String> unreadable = new ArrayList<>();
    for (JsonElement message : array) {
      try {
        Beat beat = beat(message);
        if (beat.urgent()) {
          clusters.add(beat.cluster());
        }
      } catch (MalformedEvent e) {
        unreadable.add(String.valueOf(e.getMessage()));
      }
    }
    return new Look(clusters, Trigger.BEAT, unreadable);
  }

  private static Beat beat(JsonElement message) throws MalformedEvent {
    if (!(message instanceof JsonObject members)) {
      throw new MalformedEvent("a message of a stream must be an object");
    }
    try {
      byte[] value = Base64.getDecoder().decode(text(members, "value"));
      return Json.read(new String(value, StandardCharsets.UTF_8), Beat.class);
    } catch (IllegalArgumentException e) {
      throw new MalformedEvent("a message whose value is not base64: " + e.getMessage(), e);
    }
  }
}
