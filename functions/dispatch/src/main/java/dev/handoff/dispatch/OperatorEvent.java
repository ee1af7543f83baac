package dev.handoff.dispatch;

import static dev.handoff.dispatch.EventJson.textMember;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;

/** An operator's request from the command line: the {@code operator} member of an event. */
public sealed interface OperatorEvent {

  /**
   * A well-formed command from an operator for one cluster.
   *
   * @param by the caller's identity, for the log
   */
  record Operation(String cluster, String by, OperatorCommand command) implements OperatorEvent {}

  /** An operator's request that could not be parsed, with the reason. */
  record BadOperation(String why) implements OperatorEvent {}

  /**
   * Parses the {@code operator} member of an event. Returns a {@link BadOperation} if the member is
   * malformed.
   */
  static OperatorEvent parse(JsonElement element) {
    if (!(element instanceof JsonObject body)) {
      return new BadOperation("\"operator\" must be an object of cluster, by and command");
    }
    String cluster = textMember(body, "cluster");
    String by = textMember(body, "by");
    if (cluster.isEmpty() || by.isEmpty() || !body.has("command")) {
      return new BadOperation("\"operator\" needs \"cluster\", \"by\" and \"command\"");
    }
    try {
      OperatorCommand command = Json.read(body.get("command").toString(), OperatorCommand.class);
      return new Operation(cluster, by, command);
    } catch (MalformedMessageException e) {
      return new BadOperation("the command cannot be read: " + e.getMessage());
    }
  }
}
