package dev.handoff.aws.dynamodb;

import static dev.handoff.aws.dynamodb.Items.numberValue;
import static dev.handoff.aws.dynamodb.Items.readString;
import static dev.handoff.aws.dynamodb.Items.stringValue;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

/**
 * Stores each journal entry as one DynamoDB item, sorted by entry number. DynamoDB deletes the
 * items some time after their TTL expires.
 */
public final class DynamoDbJournal implements Journal {

  /** How long a journal entry is kept. */
  static final Duration RETENTION = Duration.ofDays(90);

  private static final String PREFIX = "journal#";
  private static final Pattern SORT_KEY = Pattern.compile(PREFIX + "(\\d{16})\\.(\\d{1,18})");
  private static final String JSON = "json";

  /**
   * The size of the first request of a query that ends at a time. The sort key cannot express that
   * bound, and DynamoDB charges for each item that it reads, so the requests start small and grow.
   */
  private static final int FIRST_REQUEST_SIZE = 32;

  private static final int REQUEST_GROWTH = 8;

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
                      stringValue(sortKeyOf(entry.link())),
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
  private static String sortKeyOf(JournalEntry.Link entry) {
    return PREFIX + "%016d.%d".formatted(entry.number(), entry.at().toEpochMilli());
  }

  @Override
  public JournalPage read(String cluster, JournalQuery query) {
    List<JournalEntry> newestFirst = new ArrayList<>();
    Map<String, AttributeValue> start =
        query.before() == null
            ? null
            : Map.of(
                Tables.CLUSTER,
                stringValue(cluster),
                Tables.ENTRY,
                stringValue(sortKeyOf(query.before())));
    int size = query.since() == null ? JournalQuery.MAX_LIMIT + 1 : FIRST_REQUEST_SIZE;
    do {
      // Ask for one item more than is returned, to learn whether any are left out.
      int wanted = query.limit() + 1 - newestFirst.size();
      // Items that are too new must be read as well, and their number is not known.
      size = Math.min(size, query.until() == null ? wanted : JournalQuery.MAX_LIMIT);
      QueryResponse response = queryNewestFirst(cluster, query.afterNumber(), start, size);
      boolean endReached = response.lastEvaluatedKey().isEmpty();
      for (var item : response.items()) {
        JournalEntry.Link link = linkOf(item);
        endReached |= !query.reachesBackTo(link);
        if (query.matches(link)) {
          if (newestFirst.size() == query.limit()) {
            return new JournalPage(newestFirst.reversed(), newestFirst.getLast().link());
          }
          newestFirst.add(parseEntry(item));
        }
      }
      start = endReached ? null : response.lastEvaluatedKey();
      size *= REQUEST_GROWTH;
    } while (start != null);
    return new JournalPage(newestFirst.reversed(), null);
  }

  /**
   * Makes one request for the entries that have a higher number than the given one.
   *
   * @param start the key after which to continue, or null to begin with the newest entry
   */
  private QueryResponse queryNewestFirst(
      String cluster, long afterNumber, @Nullable Map<String, AttributeValue> start, int limit) {
    try {
      return client.query(
          QueryRequest.builder()
              .tableName(table)
              .consistentRead(true)
              .scanIndexForward(false)
              .limit(limit)
              .exclusiveStartKey(start)
              .keyConditionExpression(
                  "#cluster = :cluster AND " + Tables.ENTRY + " BETWEEN :oldest AND :newest")
              .expressionAttributeNames(Map.of("#cluster", Tables.CLUSTER))
              .expressionAttributeValues(
                  Map.of(
                      ":cluster",
                      stringValue(cluster),
                      ":oldest",
                      stringValue(PREFIX + "%016d".formatted(afterNumber + 1)),
                      // A tilde sorts after every digit.
                      ":newest",
                      stringValue(PREFIX + "~")))
              .build());
    } catch (SdkException e) {
      throw new CloudUnavailableException(
          "reading the journal of " + cluster + " in " + table + ": " + e.getMessage(), e);
    }
  }

  /** Returns the number and the time that an item's sort key holds. */
  private JournalEntry.Link linkOf(Map<String, AttributeValue> item) {
    Matcher key = SORT_KEY.matcher(Objects.requireNonNullElse(readString(item, Tables.ENTRY), ""));
    return key.matches()
        ? new JournalEntry.Link(
            Long.parseLong(key.group(1)), Instant.ofEpochMilli(Long.parseLong(key.group(2))))
        : parseEntry(item).link();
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
