package dev.handoff.beacon.transport.aws;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchGetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Reads and writes the nodes' DynamoDB table. Its partition key is {@code node}, its sort key is
 * {@code kind}, and all attributes are strings.
 */
record NodeTable(DynamoDbClient client, String name) {

  private static final String SET_BEAT_EXPRESSION = "SET #beat = :beat, #by = :node";

  /** The primary key of an item: its partition key and sort key. */
  record ItemKey(String node, String kind) {

    private static ItemKey fromItem(Map<String, AttributeValue> item) {
      return new ItemKey(
          String.valueOf(stringAttribute(item, "node")),
          String.valueOf(stringAttribute(item, "kind")));
    }

    private Map<String, AttributeValue> toAttributeMap() {
      return Map.of("node", fromS(node), "kind", fromS(kind));
    }
  }

  /**
   * Result of a batch read. If a requested key is in neither collection, its item does not exist.
   *
   * @param found the items read
   * @param unprocessedKeys keys skipped because of throttling
   */
  record Batch(Map<ItemKey, Map<String, AttributeValue>> found, Set<ItemKey> unprocessedKeys) {

    /** Returns a string attribute, or null if the item or attribute is missing. */
    @Nullable String stringAttribute(ItemKey key, String attribute) {
      return NodeTable.stringAttribute(found.getOrDefault(key, Map.of()), attribute);
    }
  }

  /** Replaces a node's heartbeat. */
  void writeBeat(ItemKey key, Beat beat) throws StoreUnavailableException {
    Map<String, AttributeValue> values = new HashMap<>();
    values.put(":beat", fromS(Json.write(beat)));
    values.put(":node", fromS("node"));
    if (beat.urgent()) {
      values.put(":urgent", fromS("1"));
    }
    UpdateItemRequest request =
        UpdateItemRequest.builder()
            .tableName(name)
            .key(key.toAttributeMap())
            .updateExpression(
                SET_BEAT_EXPRESSION + (beat.urgent() ? ", #urgent = :urgent" : " REMOVE #urgent"))
            .expressionAttributeNames(Map.of("#beat", "beat", "#by", "by", "#urgent", "urgent"))
            .expressionAttributeValues(values)
            .build();
    callDynamoDb("UpdateItem", () -> client.updateItem(request));
  }

  /**
   * Reads a string attribute with strong consistency. Returns null if the item or attribute is
   * missing.
   */
  @Nullable String readAttribute(ItemKey key, String attribute) throws StoreUnavailableException {
    GetItemRequest request =
        GetItemRequest.builder()
            .tableName(name)
            .key(key.toAttributeMap())
            .consistentRead(true)
            .build();
    return stringAttribute(
        callDynamoDb("GetItem", () -> client.getItem(request)).item(), attribute);
  }

  /**
   * Reads the attributes {@code beat} and {@code orders} of several items in one strongly
   * consistent call. Any other attributes that a peer has added to its item are not downloaded.
   *
   * @param keys between 1 and 100 distinct keys
   */
  Batch readBatch(List<ItemKey> keys) throws StoreUnavailableException {
    KeysAndAttributes request =
        KeysAndAttributes.builder()
            .keys(keys.stream().map(ItemKey::toAttributeMap).toList())
            .consistentRead(true)
            .projectionExpression("#node, #kind, #beat, #orders")
            .expressionAttributeNames(
                Map.of("#node", "node", "#kind", "kind", "#beat", "beat", "#orders", "orders"))
            .build();
    BatchGetItemResponse response =
        callDynamoDb(
            "BatchGetItem", () -> client.batchGetItem(r -> r.requestItems(Map.of(name, request))));
    // Treat an empty response, for example from a proxy, as an error. Otherwise it would look as if
    // the controller had deleted this node's orders.
    if (!response.hasResponses()) {
      throw new StoreUnavailableException("BatchGetItem was answered without responses");
    }

    Map<ItemKey, Map<String, AttributeValue>> found = new HashMap<>();
    for (Map<String, AttributeValue> item : response.responses().getOrDefault(name, List.of())) {
      found.put(ItemKey.fromItem(item), item);
    }
    Set<ItemKey> unread = new HashSet<>();
    KeysAndAttributes unprocessed = response.unprocessedKeys().get(name);
    if (unprocessed != null) {
      unprocessed.keys().forEach(key -> unread.add(ItemKey.fromItem(key)));
    }
    return new Batch(found, unread);
  }

  private static <T> T callDynamoDb(String operation, Supplier<T> call)
      throws StoreUnavailableException {
    try {
      return call.get();
    } catch (AwsServiceException e) {
      AwsErrorDetails error = e.awsErrorDetails();
      String reason =
          error == null || error.errorCode() == null
              ? "status " + e.statusCode()
              : error.errorCode() + ": " + error.errorMessage();
      throw new StoreUnavailableException(operation + " was refused: " + reason, e);
    } catch (SdkException e) {
      throw new StoreUnavailableException(operation + " failed: " + describeFailure(e), e);
    }
  }

  /**
   * Returns the message of the underlying I/O error, or the SDK's message if there is none. The I/O
   * error is preferred because the SDK replaces it with generic advice.
   */
  private static @Nullable String describeFailure(SdkException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException) {
        return cause.getMessage();
      }
    }
    return failure.rawMessage();
  }

  private static @Nullable String stringAttribute(
      Map<String, AttributeValue> item, String attribute) {
    AttributeValue value = item.get(attribute);
    return value == null ? null : value.s();
  }
}
