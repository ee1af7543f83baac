package dev.handoff.aws.dynamodb;

import static dev.handoff.aws.dynamodb.Items.text;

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
 * Items of the nodes table, read with strong consistency, 100 per call.
 *
 * @param found by key; a key in neither map has no item
 * @param failures why a key could not be read
 */
record NodeItems(Map<ItemKey, Map<String, AttributeValue>> found, Map<ItemKey, String> failures) {

  /** DynamoDB's limit for one BatchGetItem. */
  static final int PER_CALL = 100;

  /** Limit for consecutive throttled calls that process no key. */
  private static final int MAX_EMPTY_CALLS = 4;

  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelay(Duration.ofMillis(50), Duration.ofMillis(500));

  /** Partition and sort key of an item. */
  record ItemKey(String node, String kind) {

    private static ItemKey of(Map<String, AttributeValue> item) {
      return new ItemKey(
          String.valueOf(text(item, Tables.NODE)), String.valueOf(text(item, Tables.KIND)));
    }

    Map<String, AttributeValue> attributes() {
      return Map.of(Tables.NODE, text(node), Tables.KIND, text(kind));
    }
  }

  static NodeItems read(DynamoDbClient client, String table, List<ItemKey> keys, Time time) {
    NodeItems items = new NodeItems(new HashMap<>(), new HashMap<>());
    for (int from = 0; from < keys.size(); from += PER_CALL) {
      int end = Math.min(from + PER_CALL, keys.size());
      items.read(client, table, new HashSet<>(keys.subList(from, end)), time);
    }
    return items;
  }

  /** Returns a string attribute, or null if absent. */
  @Nullable String attribute(ItemKey key, String name) {
    return text(found.getOrDefault(key, Map.of()), name);
  }

  private void read(DynamoDbClient client, String table, Set<ItemKey> wanted, Time time) {
    Set<ItemKey> left = wanted;
    for (int emptyCalls = 0; !left.isEmpty() && emptyCalls < MAX_EMPTY_CALLS; ) {
      BatchGetItemResponse reply;
      try {
        reply = client.batchGetItem(request(table, left));
      } catch (SdkException e) {
        fail(left, "reading nodes in " + table + ": " + e.getMessage());
        return;
      }
      for (Map<String, AttributeValue> item : reply.responses().getOrDefault(table, List.of())) {
        found.put(ItemKey.of(item), item);
      }
      Set<ItemKey> unprocessed = unprocessed(reply, table);
      if (unprocessed.size() == left.size()) {
        emptyCalls++;
        time.pause(BACKOFF.computeDelay(emptyCalls));
      } else {
        emptyCalls = 0;
      }
      left = unprocessed;
    }
    fail(left, "DynamoDB left this key of " + table + " unread: its throughput is exhausted");
  }

  private void fail(Set<ItemKey> keys, String why) {
    keys.forEach(key -> failures.put(key, why));
  }

  private static Set<ItemKey> unprocessed(BatchGetItemResponse reply, String table) {
    KeysAndAttributes left = reply.unprocessedKeys().get(table);
    Set<ItemKey> keys = new HashSet<>();
    if (left != null) {
      left.keys().forEach(key -> keys.add(ItemKey.of(key)));
    }
    return keys;
  }

  private static BatchGetItemRequest request(String table, Set<ItemKey> keys) {
    List<Map<String, AttributeValue>> wanted = keys.stream().map(ItemKey::attributes).toList();
    return BatchGetItemRequest.builder()
        .requestItems(
            Map.of(table, KeysAndAttributes.builder().keys(wanted).consistentRead(true).build()))
        .build();
  }
}
