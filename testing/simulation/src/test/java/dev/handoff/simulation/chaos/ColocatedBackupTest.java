package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.simulation.port.Cloud;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whether a group that a mandatory colocation ties to another one has a backup. */
class ColocatedBackupTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web: {resources: {httpd: {type: systemd, unit: httpd}}}
        mail: {resources: {relay: {type: systemd, unit: relay}}}
      constraints: [{type: colocation, group: mail, with: web, score: %s}]
      """;

  @Test
  void aGroupThatFollowsAnotherOneCanFailOver() {
    start(SPEC.formatted("INFINITY"));

    assertEquals(List.of("b"), serving().takeover(mail()).candidates());
  }

  @Test
  void itCannotFailOverToANodeFromWhichTheOtherOneIsBanned() {
    start(SPEC.formatted("INFINITY"));

    operate(TestRecords.ban("web", "b", null));

    assertEquals(List.of(), serving().takeover(mail()).candidates());
  }

  @Test
  void nobodyWaitsForANodeThatAGroupHasToAvoid() {
    start(SPEC.formatted("-INFINITY"));

    assertEquals(Map.of(), serving().notReadyReasons(mail()));
  }

  private GroupSpec mail() {
    return record().spec().group("mail").orElseThrow();
  }

  private Serving serving() {
    return new Serving(record(), readings(), Map.of(), Cloud.BEGINNING.plusNanos(queue.nowNanos()));
  }
}
