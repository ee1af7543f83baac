package dev.handoff.aws.dynamodb;

import static dev.handoff.aws.dynamodb.Items.numberValue;
import static dev.handoff.aws.dynamodb.Items.readNumber;
import static dev.handoff.aws.dynamodb.Items.readString;
import static dev.handoff.aws.dynamodb.Items.stringValue;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.MalformedRecord;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ReturnValuesOnConditionCheckFailure;

/**
 * Stores each cluster's record as one DynamoDB item, and makes each write conditional on the item's
 * version.
 *
 * <p>Every commit writes a unique id into the item. If a response is lost and the SDK's retry fails
 * the condition, the id in the returned item shows whether the first attempt succeeded.
 */
public final class DynamoDbClusterStore implements ClusterStore {

  private static final String RECORD = "record";
  private static final String VERSION = "version";
  private static final String WRITER = "writer";
  private static final String SPEC = "spec";
  private static final String YAML = "yaml";

  private final DynamoDbClient client;
  private final String table;

  public DynamoDbClusterStore(DynamoDbClient client, Tables tables) {
    this.client = client;
    this.table = tables.clusters();
  }

  @Override
  public Reading read(String cluster) {
    Map<String, AttributeValue> item;
    try {
      item =
          client
              .getItem(
                  get -> get.tableName(table).key(itemKey(cluster, RECORD)).consistentRead(true))
              .item();
    } catch (SdkException e) {
      return new Reading.Unreadable(describeRecordFailure("reading", cluster, e));
    }
    return item.isEmpty() ? new Reading.Absent() : parseRecordItem(cluster, item);
  }

  private static Reading parseRecordItem(String cluster, Map<String, AttributeValue> item) {
    String json = Objects.requireNonNullElse(readString(item, RECORD), "");
    try {
      ClusterRecord record = Json.read(json, ClusterRecord.class);
      String clusterInRecord = record.spec().cluster();
      return clusterInRecord.equals(cluster)
          ? new Reading.Found(readNumber(item, VERSION), record)
          : new Reading.Unreadable(
              "the record of cluster " + cluster + " is that of " + clusterInRecord);
    } catch (MalformedMessageException e) {
      return MalformedRecord.toUnreadable(cluster, json, e);
    } catch (NumberFormatException e) {
      return new Reading.Unreadable("the record of cluster " + cluster + ": " + e.getMessage());
    }
  }

  @Override
  public Commit commit(String cluster, long expectedVersion, ClusterRecord next) {
    String json = Json.write(next);
    if (!Items.fitsInItem(json)) {
      return new Commit.TooLarge(
          "the record of cluster %s has %d bytes; the DynamoDB item limit is %d"
              .formatted(cluster, Items.utf8Length(json), Tables.MAX_ITEM_BYTES));
    }
    String commitId = UUID.randomUUID().toString();
    long version = ClusterStore.versionAfter(expectedVersion, Instant.now());
    PutItemRequest.Builder put =
        PutItemRequest.builder()
            .tableName(table)
            .item(
                Map.of(
                    Tables.CLUSTER,
                    stringValue(cluster),
                    Tables.ENTRY,
                    stringValue(RECORD),
                    Tables.REGISTRY,
                    stringValue(Tables.REGISTRY_INDEX),
                    VERSION,
                    numberValue(version),
                    RECORD,
                    stringValue(json),
                    WRITER,
                    stringValue(commitId)))
            .returnValuesOnConditionCheckFailure(ReturnValuesOnConditionCheckFailure.ALL_OLD);
    if (expectedVersion == 0) {
      put.conditionExpression("attribute_not_exists(" + Tables.ENTRY + ")");
    } else {
      put.conditionExpression(VERSION + " = :expected")
          .expressionAttributeValues(Map.of(":expected", numberValue(expectedVersion)));
    }
    try {
      client.putItem(put.build());
      return new Commit.Committed(version);
    } catch (ConditionalCheckFailedException e) {
      return e.hasItem() && commitId.equals(readString(e.item(), WRITER))
          ? new Commit.Committed(version)
          : new Commit.Conflict();
    } catch (SdkException e) {
      return new Commit.Unknown(describeRecordFailure("writing", cluster, e));
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>If the deletion succeeds but its response is lost, the SDK's retry is reported as a
   * conflict, because no item is left to show who deleted it. The caller then finds that the
   * cluster no longer exists.
   */
  @Override
  public Commit remove(String cluster, long expectedVersion) {
    try {
      client.deleteItem(
          DeleteItemRequest.builder()
              .tableName(table)
              .key(itemKey(cluster, RECORD))
              .conditionExpression(VERSION + " = :expected")
              .expressionAttributeValues(Map.of(":expected", numberValue(expectedVersion)))
              .build());
      return new Commit.Committed(expectedVersion + 1);
    } catch (ConditionalCheckFailedException e) {
      return new Commit.Conflict();
    } catch (SdkException e) {
      return new Commit.Unknown(describeRecordFailure("removing", cluster, e));
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Queries a keys-only index of the cluster records, which costs half a read unit for about 40
   * clusters. A table scan would read every record and the whole journal. The index is updated only
   * when a cluster is created or removed. It may lag briefly, in which case the next evaluation
   * sees the change.
   */
  @Override
  public List<String> clusters() {
    try {
      return client
          .queryPaginator(query ->
              query
                  .tableName(table)
                  .indexName(Tables.REGISTRY_INDEX)
                  .keyConditionExpression(Tables.REGISTRY + " = :registry")
                  .expressionAttributeValues(
                      Map.of(":registry", stringValue(Tables.REGISTRY_INDEX))))
          .items()
          .stream()
          .map(item -> Objects.requireNonNull(readString(item, Tables.CLUSTER)))
          .toList();
    } catch (SdkException e) {
      throw new CloudUnavailableException(
          "listing the clusters of " + table + ": " + e.getMessage(), e);
    }
  }

  @Override
  public Optional<String> readSpecText(String cluster) {
    try {
      var item =
          client
              .getItem(get -> get.tableName(table).key(itemKey(cluster, SPEC)).consistentRead(true))
              .item();
      return Optional.ofNullable(readString(item, YAML));
    } catch (SdkException e) {
      throw specTextAccessException("reading", cluster, e);
    }
  }

  @Override
  public void writeSpecText(String cluster, String text) {
    var item =
        Map.of(
            Tables.CLUSTER,
            stringValue(cluster),
            Tables.ENTRY,
            stringValue(SPEC),
            YAML,
            stringValue(text));
    try {
      client.putItem(put -> put.tableName(table).item(item));
    } catch (SdkException e) {
      throw specTextAccessException("writing", cluster, e);
    }
  }

  @Override
  public void removeSpecText(String cluster) {
    try {
      client.deleteItem(delete -> delete.tableName(table).key(itemKey(cluster, SPEC)));
    } catch (SdkException e) {
      throw specTextAccessException("removing", cluster, e);
    }
  }

  private CloudUnavailableException specTextAccessException(
      String verb, String cluster, SdkException e) {
    return new CloudUnavailableException(
        "%s the spec's text of cluster %s in %s: %s"
            .formatted(verb, cluster, table, e.getMessage()),
        e);
  }

  private static Map<String, AttributeValue> itemKey(String cluster, String entry) {
    return Map.of(Tables.CLUSTER, stringValue(cluster), Tables.ENTRY, stringValue(entry));
  }

  private String describeRecordFailure(String verb, String cluster, SdkException e) {
    return verb + " the record of cluster " + cluster + " in " + table + ": " + e.getMessage();
  }
}
