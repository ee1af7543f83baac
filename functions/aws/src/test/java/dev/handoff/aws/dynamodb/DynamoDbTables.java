package dev.handoff.aws.dynamodb;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.LocalSettings;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A test class's tables in DynamoDB Local, with helpers that act as a beacon. */
final class DynamoDbTables implements AutoCloseable {

  final Tables tables;
  final AwsSettings settings;

  /** The controller's client. Its policy must allow the requests. */
  final DynamoDbClient client;

  /** The test's client, also used to act as a beacon. */
  final DynamoDbClient test;

  DynamoDbTables(String prefix) {
    DynamoDbLocalServer server = DynamoDbLocalServer.shared();
    tables = new Tables(prefix);
    settings = LocalSettings.of(prefix, server.endpoint());
    test = server.client(prefix);
    client = new AwsClients(settings, DynamoDbLocalServer.CREDENTIALS).dynamoDb();
  }

  DynamoDbNodeChannel channel() {
    return new DynamoDbNodeChannel(client, settings, new SystemTime());
  }

  /** Writes a beat as a beacon does. */
  void beat(String key, Beat beat) {
    test.updateItem(update ->
        update
            .tableName(tables.nodes())
            .key(nodeItem(key, Tables.BEAT))
            .updateExpression(
                beat.urgent()
                    ? "SET beat = :beat, #by = :by, urgent = :urgent"
                    : "SET beat = :beat, #by = :by REMOVE urgent")
            .expressionAttributeNames(Map.of("#by", "by"))
            .expressionAttributeValues(beatValues(beat)));
  }

  private static Map<String, AttributeValue> beatValues(Beat beat) {
    Map<String, AttributeValue> values = new HashMap<>();
    values.put(":beat", Items.stringValue(Json.write(beat)));
    values.put(":by", Items.stringValue("node"));
    if (beat.urgent()) {
      values.put(":urgent", Items.stringValue("1"));
    }
    return values;
  }

  /** Sets one member of a node's item to any text. */
  void set(String key, String kind, String member, String text) {
    set(key, kind, member, Items.stringValue(text));
  }

  /** Sets one member of a node's item to anything that DynamoDB takes. */
  void set(String key, String kind, String member, AttributeValue value) {
    test.updateItem(update ->
        update
            .tableName(tables.nodes())
            .key(nodeItem(key, kind))
            .updateExpression("SET #member = :text")
            .expressionAttributeNames(Map.of("#member", member))
            .expressionAttributeValues(Map.of(":text", value)));
  }

  Map<String, AttributeValue> node(String key, String kind) {
    return test.getItem(
            get -> get.tableName(tables.nodes()).key(nodeItem(key, kind)).consistentRead(true))
        .item();
  }

  /** Returns all items of a partition key. */
  List<Map<String, AttributeValue>> items(String key) {
    return test.query(query ->
            query
                .tableName(tables.nodes())
                .keyConditionExpression("node = :node")
                .expressionAttributeValues(Map.of(":node", Items.stringValue(key)))
                .consistentRead(true))
        .items();
  }

  Optional<String> member(String key, String kind, String member) {
    return Optional.ofNullable(Items.readString(node(key, kind), member));
  }

  private static Map<String, AttributeValue> nodeItem(String key, String kind) {
    return Map.of("node", Items.stringValue(key), "kind", Items.stringValue(kind));
  }

  @Override
  public void close() {
    client.close();
    test.close();
  }
}
