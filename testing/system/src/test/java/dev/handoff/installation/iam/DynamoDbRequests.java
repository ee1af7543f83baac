package dev.handoff.installation.iam;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Maps a DynamoDB call to IAM checks. {@code dynamodb:LeadingKeys} holds the partition keys of all
 * its items. A transaction is checked per item, with the single-item actions.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/specifying-conditions.html">fine-grained
 *     access control</a>
 */
final class DynamoDbRequests {

  private static final String KEYS = "dynamodb:LeadingKeys";

  /** Actions of a transaction's members. */
  private static final Map<String, String> MEMBERS =
      Map.of(
          "Get", "GetItem",
          "Put", "PutItem",
          "Update", "UpdateItem",
          "Delete", "DeleteItem",
          "ConditionCheck", "ConditionCheckItem");

  private final String tables;
  private final String partitionKey;

  /**
   * @param tables ARN of all tables of the region, without a table's name
   * @param partitionKey name of the attribute that all tables here are partitioned by
   */
  DynamoDbRequests(String tables, String partitionKey) {
    this.tables = tables;
    this.partitionKey = partitionKey;
  }

  /** Returns the checks that the call must pass. */
  List<Request> of(String operation, JsonObject input) {
    return switch (operation) {
      case "GetItem", "UpdateItem", "DeleteItem" ->
          List.of(request(operation, table(input), Stream.of(input.get("Key"))));
      case "PutItem" -> List.of(request(operation, table(input), Stream.of(input.get("Item"))));
      case "BatchGetItem" ->
          input.getAsJsonObject("RequestItems").entrySet().stream()
              .map(table ->
                  request(
                      operation,
                      table.getKey(),
                      elements(table.getValue().getAsJsonObject().get("Keys"))))
              .toList();
      case "TransactGetItems", "TransactWriteItems" -> transaction(input);
      default -> List.of(request(operation, table(input), Stream.of()));
    };
  }

  private List<Request> transaction(JsonObject input) {
    List<Request> requests = new ArrayList<>();
    elements(input.get("TransactItems"))
        .flatMap(member -> member.getAsJsonObject().entrySet().stream())
        .forEach(member -> {
          String action = MEMBERS.getOrDefault(member.getKey(), member.getKey());
          JsonObject call = member.getValue().getAsJsonObject();
          JsonElement item = call.has("Key") ? call.get("Key") : call.get("Item");
          requests.add(request(action, table(call), Stream.of(item)));
        });
    return requests;
  }

  private Request request(String action, String table, Stream<JsonElement> items) {
    Request request = Request.of("dynamodb:" + action, tables + table);
    String[] keys =
        items
            .map(item -> item.getAsJsonObject().getAsJsonObject(partitionKey))
            .map(key -> key.get("S").getAsString())
            .distinct()
            .toArray(String[]::new);
    return keys.length == 0 ? request : request.where(KEYS, keys);
  }

  private static String table(JsonObject input) {
    return input.has("TableName") ? input.get("TableName").getAsString() : "*";
  }

  private static Stream<JsonElement> elements(JsonElement array) {
    return array.getAsJsonArray().asList().stream();
  }
}
