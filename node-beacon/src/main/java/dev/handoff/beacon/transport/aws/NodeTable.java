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

/** The nodes' table: partition key {@code node}, sort key {@code kind}, all else is text. */
record NodeTable(DynamoDbClient client, String name) {

  private static final String SET = "SET #beat = :beat, #by = :node";

  /** Partition and sort key. */
  record ItemKey(String node, String kind) {

    private static ItemKey of(Map<String, AttributeValue> item) {
      return new ItemKey(String.valueOf(text(item, "node")), String.valueOf(text(item, "kind")));
    }

    private Map<String, AttributeValue> attributes() {
      return Map.of("node", fromS(node), "kind", fromS(kind));
    }
  }

  /**
   * Result of a batch read. A key in neither collection has no item.
   *
   * @param found the items read
   * @param unread keys skipped because of throttling
   */
  record Batch(Map<ItemKey, Map<String, AttributeValue>> found, Set<ItemKey> unread) {

    /** Returns a string attribute; null if the item or attribute is missing. */
    @Nullable String text(ItemKey key, String attribute) {
      return NodeTable.text(found.getOrDefault(key, Map.of()), attribute);
    }
  }

  /** Replaces a node's beat. */
  void update(ItemKey key, Beat beat) throws StoreUnavailableException {
    Map<String, AttributeValue> values = new HashMap<>();
    values.put(":beat", fromS(Json.write(beat)));
    values.put(":node", fromS("node"));
    if (beat.urgent()) {
      values.put(":urgent", fromS("1"));
    }
    UpdateItemRequest request =
        UpdateItemRequest.builder()
            .tableName(name)
            .key(key.attributes())
            .updateExpression(SET + (beat.urgent() ? ", #urgent = :urgent" : " REMOVE #urgent"))
            .expressionAttributeNames(Map.of("#beat", "beat", "#by", "by", "#urgent", "urgent"))
            .expressionAttributeValues(values)
            .build();
    call("UpdateItem", () -> client.updateItem(request));
  }

  /** Reads an attribute, strongly consistently; null: there is no such item or text. */
  @Nullable String read(ItemKey key, String attribute) throws StoreUnavailableException {
    GetItemRequest request =
        GetItemRequest.builder().tableName(name).key(key.attributes()).consistentRead(true).build();
    return text(call("GetItem", () -> client.getItem(request)).item(), attribute);
  }

  /**
   * Reads the attributes {@code beat} and {@code orders} of several items in one call, strongly
   * consistently. Whatever else a peer has put into its item stays in the table.
   *
   * @param keys at least one, at most a hundred, each once
   */
  Batch read(List<ItemKey> keys) throws StoreUnavailableException {
    KeysAndAttributes wanted =
        KeysAndAttributes.builder()
            .keys(keys.stream().map(ItemKey::attributes).toList())
            .consistentRead(true)
            .projectionExpression("#node, #kind, #beat, #orders")
            .expressionAttributeNames(
                Map.of("#node", "node", "#kind", "kind", "#beat", "beat", "#orders", "orders"))
            .build();
    BatchGetItemResponse answer =
        call("BatchGetItem", () -> client.batchGetItem(r -> r.requestItems(Map.of(name, wanted))));
    // An empty answer, as from a proxy, must not read as "the controller has forgotten this node".
    if (!answer.hasResponses()) {
      throw new StoreUnavailableException("BatchGetItem was answered without responses");
    }

    Map<ItemKey, Map<String, AttributeValue>> found = new HashMap<>();
    for (Map<String, AttributeValue> item : answer.responses().getOrDefault(name, List.of())) {
      found.put(ItemKey.of(item), item);
    }
    Set<ItemKey> unread = new HashSet<>();
    KeysAndAttributes left = answer.unprocessedKeys().get(name);
    if (left != null) {
      left.keys().forEach(key -> unread.add(ItemKey.of(key)));
    }
    return new Batch(found, unread);
  }

  private static <T> T call(String operation, Supplier<T> call) throws StoreUnavailableException {
    try {
      return call.get();
    } catch (AwsServiceException e) {
      AwsErrorDetails error = e.awsErrorDetails();
      String why =
          error == null || error.errorCode() == null
              ? "status " + e.statusCode()
              : error.errorCode() + ": " + error.errorMessage();
      throw new StoreUnavailableException(operation + " was refused: " + why, e);
    } catch (SdkException e) {
      throw new StoreUnavailableException(operation + " failed: " + why(e), e);
    }
  }

  /** Prefers the network's own error, which the SDK replaces with general advice. */
  private static @Nullable String why(SdkException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException) {
        return cause.getMessage();
      }
    }
    return failure.rawMessage();
  }

  private static @Nullable String text(Map<String, AttributeValue> item, String attribute) {
    AttributeValue value = item.get(attribute);
    return value == null ? null : value.s();
  }
}
