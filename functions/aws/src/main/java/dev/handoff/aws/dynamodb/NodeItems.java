package dev.handoff.aws.dynamodb;

import static dev.handoff.aws.dynamodb.Items.readString;
import static dev.handoff.aws.dynamodb.Items.stringValue;

import dev.handoff.controller.port.Time;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchGetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.BatchGetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;

/**
 * The result of a strongly consistent batch read of the nodes table, which reads up to 100 items
 * per call. A key that is in neither map has no item.
 *
 * @param found the items that were read, by key
 * @param failures the error message for each key that could not be read
 */
record NodeItems(Map<ItemKey, Map<String, AttributeValue>> found, Map<ItemKey, String> failures) {

  /** The maximum number of keys that DynamoDB accepts in one BatchGetItem call. */
  static final int MAX_KEYS_PER_CALL = 100;

  /**
   * The number of consecutive throttled calls that process no key, after which a batch read gives
   * up.
   */
  private static final int MAX_EMPTY_CALLS = 4;

  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelay(Duration.ofMillis(50), Duration.ofMillis(500));

  /** Partition and sort key of an item. */
  record ItemKey(String node, String kind) {

    private static ItemKey fromItem(Map<String, AttributeValue> item) {
      return new ItemKey(
          String.valueOf(readString(item, Tables.NODE)),
          String.valueOf(readString(item, Tables.KIND)));
    }

    Map<String, AttributeValue> attributes() {
      return Map.of(Tables.NODE, stringValue(node), Tables.KIND, stringValue(kind));
    }
  }

  static NodeItems read(DynamoDbClient client, String table, List<ItemKey> keys, Time time) {
    NodeItems items = new NodeItems(new HashMap<>(), new HashMap<>());
    for (int from = 0; from < keys.size(); from += MAX_KEYS_PER_CALL) {
      int end = Math.min(from + MAX_KEYS_PER_CALL, keys.size());
      items.readBatch(client, table, new HashSet<>(keys.subList(from, end)), time);
    }
    return items;
  }

  /** Returns a string attribute, or null if absent. */
  @Nullable String attribute(ItemKey key, String name) {
    return readString(found.getOrDefault(key, Map.of()), name);
  }

  private void readBatch(
      DynamoDbClient client, String table, Set<ItemKey> requestedKeys, Time time) {
    Set<ItemKey> remainingKeys = requestedKeys;
    for (int emptyCalls = 0; !remainingKeys.isEmpty() && emptyCalls < MAX_EMPTY_CALLS; ) {
      BatchGetItemResponse reply;
      try {
        reply = client.batchGetItem(buildBatchGetRequest(table, remainingKeys));
      } catch (SdkException e) {
        recordReadFailure(remainingKeys, "reading nodes in " + table + ": " + e.getMessage());
        return;
      }
      for (Map<String, AttributeValue> item : reply.responses().getOrDefault(table, List.of())) {
        found.put(ItemKey.fromItem(item), item);
      }
      Set<ItemKey> unprocessed = unprocessedKeys(reply, table);
      if (unprocessed.size() == remainingKeys.size()) {
        emptyCalls++;
        time.pause(BACKOFF.computeDelay(emptyCalls));
      } else {
        emptyCalls = 0;
      }
      remainingKeys = unprocessed;
    }
    recordReadFailure(
        remainingKeys,
        "DynamoDB left this key of " + table + " unread: its throughput is exhausted");
  }

  private void recordReadFailure(Set<ItemKey> keys, String errorMessage) {
    keys.forEach(key -> failures.put(key, errorMessage));
  }

  private static Set<ItemKey> unprocessedKeys(BatchGetItemResponse reply, String table) {
    KeysAndAttributes remainingKeys = reply.unprocessedKeys().get(table);
    Set<ItemKey> keys = new HashSet<>();
    if (remainingKeys != null) {
      remainingKeys.keys().forEach(key -> keys.add(ItemKey.fromItem(key)));
    }
    return keys;
  }

  private static BatchGetItemRequest buildBatchGetRequest(String table, Set<ItemKey> keys) {
    List<Map<String, AttributeValue>> requestedKeys =
        keys.stream().map(ItemKey::attributes).toList();
    return BatchGetItemRequest.builder()
        .requestItems(
            Map.of(
                table,
                KeysAndAttributes.builder().keys(requestedKeys).consistentRead(true).build()))
        .build();
  }
}
