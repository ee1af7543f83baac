package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code standby} and {@code ban} ask first only if a served group would have nowhere to run. */
class LastNodePreviewTest {
  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  private ApplyPreview preview(OperatorCommand command) {
    var readings = cluster.channel.read(cluster.spec);
    return ApplyPreview.ofCommand(
        new Evidence(cluster.record(), readings, Map.of(), Duration.ZERO, cluster.time.now()),
        command);
  }

  @Test
  void aMoveToTheOtherNodeNeedsNoConsent() {
    assertEquals(ApplyPreview.NO_CHANGES, preview(TestRecords.standby("node-a")));
  }

  @Test
  void aStandbyOfTheLastNodeNeedsConsent() {
    cluster.node("node-b").leave();
    cluster.evaluate();

    assertTrue(preview(TestRecords.standby("node-a")).interrupts());
  }

  @Test
  void aBanOfTheLastNodeSaysWhatKeepsTheGroupOffTheOther() {
    cluster.operate(TestRecords.standby("node-b"));

    String line = preview(TestRecords.ban("web", null, null)).effects().getFirst();

    assertTrue(line.matches("web STOPS.*node-b: .*standby.*"), line);
  }

  @Test
  void aGroupThatIsStoppedAlreadyNeedsNoConsent() {
    cluster.operate(TestRecords.ban("web", "node-b", null));
    cluster.operate(new OperatorCommand.Ban("web", "node-a", null, true));
    cluster.advance(3);

    assertEquals(ApplyPreview.NO_CHANGES, preview(TestRecords.standby("node-a")));
  }

  @Test
  void inMaintenanceTheOwnersStandbyNeedsConsent() {
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    var reply = cluster.operate(TestRecords.standby("node-a"));

    assertInstanceOf(Operator.Reply.Refused.class, reply);
    assertFalse(cluster.record().node("node-a").standby());
  }

  @Test
  void anAgreedStandbyOutlastsTheMaintenance() {
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.operate(new OperatorCommand.Standby("node-a", true));
    cluster.schedule();

    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
  }
}
