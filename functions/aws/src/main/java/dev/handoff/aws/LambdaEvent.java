package dev.handoff.aws;

import static dev.handoff.dispatch.EventJson.object;
import static dev.handoff.dispatch.EventJson.text;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.dispatch.EventJson;
import dev.handoff.dispatch.OperatorEvent;
import dev.handoff.events.json.MalformedMessageException;
import java.util.ArrayList;
import java.util.List;

/** An event that invokes the function. */
sealed interface LambdaEvent {

  /** EventBridge Scheduler: evaluate every cluster. */
  record Schedule() implements LambdaEvent {}

  /** The stream of the nodes' table. */
  record Beats(List<StreamRecord> records) implements LambdaEvent {
    public Beats {
      records = List.copyOf(records);
    }
  }

  /** An operator's command from the CLI. */
  record Operator(OperatorEvent asked) implements LambdaEvent {}

  /** {@code handoff doctor}: check the function's permissions. */
  record Doctor() implements LambdaEvent {}

  /**
   * One change of a node's item.
   *
   * @param id the sequence number, used to report a failure. If it is empty, Lambda fails the whole
   *     batch after the other records are processed
   * @param by the writer
   * @param beat the beat's JSON, empty if there is none
   */
  record StreamRecord(String id, String by, boolean urgent, String beat) {

    /** Matches the stream's filter. Other records are ignored. */
    boolean isUrgentBeat() {
      return urgent && by.equals("node");
    }
  }

  /**
   * Parses an event.
   *
   * @throws MalformedMessageException if its type is unknown; the message lists the expected types
   */
  static LambdaEvent parse(String json) throws MalformedMessageException {
    JsonObject event = EventJson.parse(json);
    if (event.get("Records") instanceof JsonArray records) {
      return beats(records);
    }
    if (event.has("operator")) {
      return new Operator(OperatorEvent.parse(event.get("operator")));
    }
    if (event.has("doctor")) {
      return new Doctor();
    }
    if (text(event, "source").startsWith("aws.") || event.has("schedule")) {
      return new Schedule();
    }
    throw new MalformedMessageException(
        "neither a schedule's event (\"source\": \"aws.scheduler\"), nor a stream's (\"Records\"),"
            + " nor an operator's (\"operator\"), nor a check (\"doctor\"); it has "
            + event.keySet());
  }

  private static LambdaEvent beats(JsonArray array) {
    List<StreamRecord> records = new ArrayList<>();
    for (JsonElement element : array) {
      JsonObject change = object(element, "dynamodb");
      JsonObject image = object(change, "NewImage");
      records.add(
          new StreamRecord(
              text(change, "SequenceNumber"),
              text(object(image, "by"), "S"),
              text(object(image, "urgent"), "S").equals("1"),
              text(object(image, "beat"), "S")));
    }
    return new Beats(records);
  }
}
