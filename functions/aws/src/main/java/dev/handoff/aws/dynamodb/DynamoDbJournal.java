package dev.handoff.aws.dynamodb;

import static dev.handoff.aws.dynamodb.Items.numberValue;
import static dev.handoff.aws.dynamodb.Items.readString;
import static dev.handoff.aws.dynamodb.Items.stringValue;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Journal;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;

/**
 * Stores each journal entry as one DynamoDB item, sorted by entry number. DynamoDB deletes the
 * items some time after their TTL expires.
 */
public final class DynamoDbJournal implements Journal {

  /** How long a journal entry is kept. */
  static final Duration RETENTION = Duration.ofDays(90);

  private static final String PREFIX = "journal#";
  private static final String JSON = "json";

  private final DynamoDbClient client;
  private final String table;

  public DynamoDbJournal(DynamoDbClient client, Tables tables) {
    this.client = client;
    this.table = tables.clusters();
  }

  @Override
  public List<JournalEntry> append(List<JournalEntry> entries) {
    return entries.stream().filter(this::appendIfAbsent).toList();
  }

  /**
   * Writes a journal entry unless it already exists. Returns false if an earlier evaluation or
   * attempt has already written the entry.
   */
  private boolean appendIfAbsent(JournalEntry entry) {
    try {
      client.putItem(put ->
          put.tableName(table)
              .item(
                  Map.of(
                      Tables.CLUSTER,
                      stringValue(entry.cluster()),
                      Tables.ENTRY,
                      stringValue(sortKeyOf(entry)),
                      JSON,
                      stringValue(Json.write(entry)),
                      Tables.EXPIRES,
                      numberValue(entry.at().plus(RETENTION).getEpochSecond())))
              .conditionExpression("attribute_not_exists(" + Tables.ENTRY + ")"));
      return true;
    } catch (ConditionalCheckFailedException e) {
      return false;
    } catch (SdkException e) {
      throw new CloudUnavailableException(
          "appending " + entry.id() + " to " + table + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the sort key of a journal entry, which consists of its number and its time. The time is
   * included because an entry number can be reused after a backup is restored.
   */
  private static String sortKeyOf(JournalEntry entry) {
    return PREFIX + "%016d.%d".formatted(entry.number(), entry.at().toEpochMilli());
  }

  @Override
  public List<JournalEntry> newest(String cluster, int limit) {
    try {
      QueryRequest newestFirst =
          QueryRequest.builder()
              .tableName(table)
              .consistentRead(true)
              .scanIndexForward(false)
              .limit(limit)
              .keyConditionExpression(
                  "#cluster = :cluster AND begins_with(" + Tables.ENTRY + ", :prefix)")
              .expressionAttributeNames(Map.of("#cluster", Tables.CLUSTER))
              .expressionAttributeValues(
                  Map.of(":cluster", stringValue(cluster), ":prefix", stringValue(PREFIX)))
              .build();
      List<JournalEntry> entries = new ArrayList<>();
      for (var item : client.queryPaginator(newestFirst).items()) {
        entries.add(parseEntry(item));
        if (entries.size() == limit) {
          break;
        }
      }
      return List.copyOf(entries.reversed());
    } catch (SdkException e) {
      throw new CloudUnavailableException(
          "reading the journal of " + cluster + " in " + table + ": " + e.getMessage(), e);
    }
  }

  private JournalEntry parseEntry(Map<String, AttributeValue> item) {
    try {
      String json = Objects.requireNonNullElse(readString(item, JSON), "");
      return Json.read(json, JournalEntry.class);
    } catch (MalformedMessageException e) {
      throw new CloudUnavailableException(
          "%s in %s of cluster %s: %s"
              .formatted(
                  readString(item, Tables.ENTRY),
                  table,
                  readString(item, Tables.CLUSTER),
                  e.getMessage()),
          e);
    }
  }
}
