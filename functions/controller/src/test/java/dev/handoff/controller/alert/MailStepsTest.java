package dev.handoff.controller.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands in a mail act on the right node and service when they are pasted. */
class MailStepsTest {
  private static final Instant NOW = Instant.EPOCH;
  private static final String KILL = "Kill it with 'systemctl kill UNIT'.";

  @Test
  void everyPlaceholderOfTheRunbookIsFilled() {
    assertEquals(
        List.of(),
        Runbook.STEPS
            .lines()
            .map(namesWith("nginx")::fillPlaceholders)
            .filter(line -> line.matches(".*\\b(GROUP|NODE|SERVICE|UNIT|PROBE|NAME)\\b.*"))
            .toList());
  }

  @Test
  void eachUnitGetsItsOwnCommand() {
    assertEquals(
        "Kill it with 'systemctl kill db' or 'systemctl kill app'.",
        namesWith("db", "app").fillPlaceholders(KILL));
  }

  @Test
  void aServiceWithoutAUnitGetsNoSystemdCommand() {
    assertEquals("Kill it.", namesWith().fillPlaceholders(KILL));
  }

  @Test
  void anExpiringMoveSuggestsNoBanOfItsNode() {
    String mail =
        mailOf(new ClusterEvent.ConstraintExpiring("web", "node-b", false, NOW, "node-a"));

    assertTrue(mail.contains("handoff move web node-b --lifetime 1h --cluster cluster-1\n"), mail);
    assertFalse(mail.contains("handoff ban"), mail);
  }

  @Test
  void aRollbackSuggestsACleanupOfTheNodeThatFailed() {
    var cause = new Cause.TakeoverFailed("node-b", "httpd failed on node-b", true);
    Duration none = Duration.ZERO;

    String mail =
        mailOf(
            new ClusterEvent.OwnerChanged(
                "web", "node-b", "node-a", 3, cause, List.of(), none, none, none, null));

    assertTrue(mail.contains("handoff cleanup web node-b --cluster cluster-1\n"), mail);
  }

  private static StepNames namesWith(String... units) {
    return new StepNames("web", "node-a", "httpd", List.of(units));
  }

  private static String mailOf(ClusterEvent event) {
    var record = Operations.create(Samples.spec("cluster-1", 2), 1, NOW, null);
    return Alerts.forPastEntry(JournalEntry.withoutIncident("cluster-1", 2, NOW, event), record)
        .orElseThrow()
        .text();
  }
}
