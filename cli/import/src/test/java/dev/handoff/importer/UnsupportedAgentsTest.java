package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult.Imported;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent is kept without a remark only if it works without Pacemaker. */
final class UnsupportedAgentsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pacemaker:attribute",
        "pacemaker:Stateful",
        "pacemaker:NotInventedYet",
        "pacemaker:ping params host_list=10.0.0.1",
        "heartbeat:IPsrcaddr",
        "heartbeat:NodeUtilization",
        "heartbeat:rabbitmq-cluster",
        "heartbeat:lvmlockd"
      })
  void isLeftOutAndMarked(String agent) {
    Imported imported = importGroupWith(agent);

    Samples.assertSpecContains(imported, "# fill in: x (ocf:" + agent.split(" ", -1)[0] + "): ");
    assertFalse(imported.spec().contains("type: ocf"), imported::spec);
    assertFalse(imported.complete());
  }

  @ParameterizedTest
  @ValueSource(strings = {"pacemaker:Dummy", "heartbeat:Stateful", "heartbeat:mysql"})
  void anAgentThatWorksWithoutPacemakerIsKept(String agent) {
    Imported imported = importGroupWith(agent);

    Samples.assertSpecContains(imported, "x: type: ocf");
    Samples.assertNothingLost(imported);
  }

  @Test
  void ipsrcaddrCausesOneMarkThatNamesBothSteps() {
    List<String> marks =
        importGroupWith("heartbeat:IPsrcaddr")
            .spec()
            .lines()
            .filter(line -> line.strip().startsWith("# fill in"))
            .toList();

    assertEquals(1, marks.size(), marks::toString);
    assertTrue(
        marks.getFirst().matches(".*'source: true'.*delete this resource in Pacemaker before.*"),
        marks::toString);
  }

  @Test
  void theMembersAfterAnotherAgentThatIsLeftOutAreMarked() {
    Samples.assertSpecContains(importGroupWith("pacemaker:attribute"), "server depends on x");
  }

  @Test
  void aCloneOfAnAgentThatIsLeftOutIsNotSaidToRunEverywhere() {
    Imported imported =
        Samples.imported(
            """
            node a
            node b
            primitive server systemd:web
            primitive queue ocf:heartbeat:rabbitmq-cluster
            clone queues queue
            order first Mandatory: queues server
            """);

    Samples.assertSpecContains(imported, "it needs a running Pacemaker");
    assertFalse(imported.remarks().toString().contains("every node"), imported.remarks()::toString);
  }

  private static Imported importGroupWith(String agent) {
    return Samples.imported(
        """
        node a
        node b
        primitive ip ocf:heartbeat:awsvip params secondary_private_ip=10.0.1.200
        primitive x ocf:%s
        primitive server systemd:web
        group web ip x server
        property stonith-enabled=false
        """
            .formatted(agent));
  }
}
