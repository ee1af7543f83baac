package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What an alert says about a group whose addresses move from a lost node-a to node-b. */
class AlertDuringHandoverTest {

  @Test
  void saysThatTheAddressesAreMoving() {
    String text = alertText(null);

    assertTrue(text.contains("its addresses are moving to node-b"), text);
  }

  @Test
  void saysThatTheStartWaitsForTheLostNodeAfterTheAddressesHaveMoved() {
    String text = alertText(TestCluster.NOON);

    assertTrue(text.contains("it starts once node-a has had time to stop it"), text);
  }

  private static String alertText(@Nullable Instant moved) {
    Instant now = TestCluster.NOON;
    ClusterRecord served = TestCluster.serving(Specs.twoNodes().spec()).record();
    var handover =
        Phase.Handover.start("node-a", new Cause.NodeUnreachable("node-a"), now, Duration.ZERO);
    Assignment moving =
        served
            .group("web")
            .withNextEpoch(
                "node-b", "boot", new Phase.Moving(handover, null, false, moved, null, false));
    var lost = new ClusterEvent.NodeUnreachable("node-a", Duration.ofSeconds(5));
    var entry = JournalEntry.withoutIncident(served.spec().cluster(), 1, now, lost);
    return Alerts.of(entry, served.withGroups(Map.of("web", moving)), Map.of(), _ -> Takeover.NONE)
        .orElseThrow()
        .text();
  }
}
