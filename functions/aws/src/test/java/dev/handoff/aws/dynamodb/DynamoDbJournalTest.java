package dev.handoff.aws.dynamodb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalContract;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DynamoDbJournalTest extends JournalContract {

  private final DynamoDbTables dynamoDb = new DynamoDbTables("journal");
  private final DynamoDbJournal journal = new DynamoDbJournal(dynamoDb.client, dynamoDb.tables);
  private final AtomicInteger names = new AtomicInteger();

  @AfterAll
  void close() {
    dynamoDb.close();
  }

  @Override
  protected Journal journal() {
    return journal;
  }

  @Override
  protected String freshName() {
    return "c" + names.incrementAndGet();
  }

  @Test
  void anEntryExpiresNinetyDaysAfterItWasWritten() {
    String cluster = freshName();
    JournalEntry entry = Samples.entry(cluster, 42);
    journal.append(List.of(entry));

    Map<String, AttributeValue> item =
        dynamoDb
            .test
            .getItem(get ->
                get.tableName(dynamoDb.tables.clusters())
                    .key(
                        Map.of(
                            "cluster", Items.stringValue(cluster),
                            "entry",
                                Items.stringValue(
                                    "journal#0000000000000042." + entry.at().toEpochMilli()))))
            .item();

    assertEquals(
        Samples.NOON.plus(Duration.ofDays(90)).getEpochSecond(), Items.readNumber(item, "expires"));
  }

  @Test
  void reportsMalformedEntry() {
    String cluster = freshName();
    dynamoDb.test.putItem(put ->
        put.tableName(dynamoDb.tables.clusters())
            .item(
                Map.of(
                    "cluster", Items.stringValue(cluster),
                    "entry", Items.stringValue("journal#0000000000000001"),
                    "json", Items.stringValue("{}"))));

    CloudUnavailableException refused =
        assertThrows(CloudUnavailableException.class, () -> journal.newest(cluster, 10));

    assertTrue(String.valueOf(refused.getMessage()).contains("journal#0000000000000001"));
  }

  @Test
  void reportsMissingTable() {
    DynamoDbJournal lost = new DynamoDbJournal(dynamoDb.client, new Tables("lost"));

    CloudUnavailableException refused =
        assertThrows(
            CloudUnavailableException.class, () -> lost.append(List.of(Samples.entry("web", 1))));

    assertTrue(String.valueOf(refused.getMessage()).contains("lost-clusters"));
  }
}
