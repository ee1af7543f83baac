package dev.handoff.beacon.transport.aws;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The nodes' table: partition key {@code node}, sort key {@code kind}, all else is text. */
record NodeTable(DynamoDbCall call, String name) {

  private static final String SET = "SET #beat = :beat, #by = :node";

  /** Partition and sort key. */
  record ItemKey(String node, String kind) {}

  /**
   * Result of a batch read. A key in neither collection has no item.
   *
   * @param found the items read
   * @param unread keys skipped because of throttling
   */
  record Batch(Map<ItemKey, JsonObject> found, Set<ItemKey> unread) {

    /** Returns a string attribute; null if the item or attribute is missing. */
    @Nullable String text(ItemKey key, String attribute) {
      return NodeTable.text(found.get(key), attribute);
    }
  }

  /** Replaces a node's beat. */
  void update(ItemKey key, Beat beat) throws StoreUnavailableException {
    JsonObject names = new JsonObject();
    names.addProperty("#beat", "beat");
    names.addProperty("#by", "by");
    names.addProperty("#urgent", "urgent");
    JsonObject values = new JsonObject();
    values.add(":beat", text(Json.write(beat)));
    values.add(":node", text("node"));
    if (beat.urgent()) {
      values.add(":urgent", text("1"));
    }
    JsonObject input = item(key);
    input.addProperty(
        "UpdateExpression", SET + (beat.urgent() ? ", #urgent = :urgent" : " REMOVE #urgent"));
    input.add("ExpressionAttributeNames", names);
    input.add("ExpressionAttributeValues", values);
    call.send("UpdateItem", input);
  }

  /** Reads an attribute, strongly consistently; null: there is no such item or text. */
  @Nullable String read(ItemKey key, String attribute) throws StoreUnavailableException {
    JsonObject input = item(key);
    input.addProperty("ConsistentRead", true);
    return text(call.send("GetItem", input).getAsJsonObject("Item"), attribute);
  }

  /**
   * Reads several items in one call, strongly consistently.
   *
   * @param keys at least one, at most a hundred, each once
   */
  Batch read(List<ItemKey> keys) throws StoreUnavailableException {
    JsonArray asked = new JsonArray();
    keys.forEach(key -> asked.add(json(key)));
    JsonObject wanted = new JsonObject();
    wanted.add("Keys", asked);
    wanted.addProperty("ConsistentRead", true);
    JsonObject request = new JsonObject();
    request.add(name, wanted);
    JsonObject input = new JsonObject();
    input.add("RequestItems", request);
    JsonObject output = call.send("BatchGetItem", input);

    Map<ItemKey, JsonObject> found = new HashMap<>();
    for (JsonElement item : output.getAsJsonObject("Responses").getAsJsonArray(name)) {
      found.put(key(item), item.getAsJsonObject());
    }
    Set<ItemKey> unread = new HashSet<>();
    JsonObject left = output.getAsJsonObject("UnprocessedKeys");
    if (left != null && left.has(name)) {
      left.getAsJsonObject(name).getAsJsonArray("Keys").forEach(key -> unread.add(key(key)));
    }
    return new Batch(found, unread);
  }

  private JsonObject item(ItemKey key) {
    JsonObject input = new JsonObject();
    input.addProperty("TableName", name);
    input.add("Key", json(key));
    return input;
  }

  private static JsonObject json(ItemKey key) {
    JsonObject json = new JsonObject();
    json.add("node", text(key.node));
    json.add("kind", text(key.kind));
    return json;
  }

  private static ItemKey key(JsonElement item) {
    JsonObject json = item.getAsJsonObject();
    return new ItemKey(String.valueOf(text(json, "node")), String.valueOf(text(json, "kind")));
  }

  private static JsonObject text(String value) {
    JsonObject attribute = new JsonObject();
    attribute.addProperty("S", value);
    return attribute;
  }

  private static @Nullable String text(@Nullable JsonObject item, String attribute) {
    JsonObject value = item == null ? null : item.getAsJsonObject(attribute);
    JsonElement text = value == null ? null : value.get("S");
    return text == null ? null : text.getAsString();
  }
}
