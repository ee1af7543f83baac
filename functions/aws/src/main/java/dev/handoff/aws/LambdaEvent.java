package dev.handoff.aws;

import static dev.handoff.dispatch.EventJson.objectMember;
import static dev.handoff.dispatch.EventJson.textMember;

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
  record Operator(OperatorEvent request) implements LambdaEvent {}

  /** {@code handoff doctor}: check the function's permissions. */
  record Doctor() implements LambdaEvent {}

  /**
   * One change of a node's item.
   *
   * @param sequenceNumber the sequence number, used to report a failure. If it is empty, Lambda
   *     fails the whole batch after the other records are processed
   * @param writtenBy the writer
   * @param beatJson the beat's JSON, empty if there is none
   */
  record StreamRecord(String sequenceNumber, String writtenBy, boolean urgent, String beatJson) {

    /** Matches the stream's filter. Other records are ignored. */
    boolean isUrgentBeat() {
      return urgent && writtenBy.equals("node");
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
      return parseStreamRecords(records);
    }
    if (event.has("operator")) {
      return new Operator(OperatorEvent.parse(event.get("operator")));
    }
    if (event.has("doctor")) {
      return new Doctor();
    }
    if (textMember(event, "source").startsWith("aws.") || event.has("schedule")) {
      return new Schedule();
    }
    throw new MalformedMessageException(
        "neither a schedule's event (\"source\": \"aws.scheduler\"), nor a stream's (\"Records\"),"
            + " nor an operator's (\"operator\"), nor a check (\"doctor\"); it has "
            + event.keySet());
  }

  private static LambdaEvent parseStreamRecords(JsonArray array) {
    List<StreamRecord> records = new ArrayList<>();
    for (JsonElement element : array) {
      JsonObject change = objectMember(element, "dynamodb");
      JsonObject image = objectMember(change, "NewImage");
      records.add(
          new StreamRecord(
              textMember(change, "SequenceNumber"),
              textMember(objectMember(image, "by"), "S"),
              textMember(objectMember(image, "urgent"), "S").equals("1"),
              textMember(objectMember(image, "beat"), "S")));
    }
    return new Beats(records);
  }
}
