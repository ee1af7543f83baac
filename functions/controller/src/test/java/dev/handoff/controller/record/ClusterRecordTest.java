package dev.handoff.controller.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Samples;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterRecordTest {

  private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

  private final ClusterRecord before = Samples.record("web", 3);
  private final ClusterRecord reported =
      before.withEvent(NOON, new ClusterEvent.NodeShutDown("node-a"));

  @Test
  void deliveredEntryLeavesTheOutbox() {
    JournalEntry entry = reported.outbox().getLast();

    assertEquals(before.outbox(), reported.withoutDelivered(Set.of(entry.id())).outbox());
  }

  @Test
  void anotherEntryOfTheSameNumberIsNotDelivered() {
    ClusterRecord restored =
        before.withEvent(NOON.plusSeconds(60), new ClusterEvent.NodeReturned("node-a"));
    assertEquals(reported.outbox().getLast().number(), restored.outbox().getLast().number());

    String delivered = reported.outbox().getLast().id();

    assertEquals(restored, restored.withoutDelivered(Set.of(delivered)));
  }

  @Test
  void deliveryDoesNotChangeTheDecisions() {
    List<JournalEntry> outbox = reported.outbox();

    assertTrue(
        reported.withoutDelivered(Set.of(outbox.getLast().id())).hasSameDecisionsAs(reported));
  }

  @Test
  void anEntryAloneDoesNotChangeTheDecisions() {
    assertTrue(reported.hasSameDecisionsAs(before));
  }

  @Test
  void maintenanceChangesTheDecisions() {
    assertFalse(before.withMaintenance(true, null).hasSameDecisionsAs(before));
  }
}
