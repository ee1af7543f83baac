package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.events.Alert;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What an alert says about the people and the changes behind its event. */
class AlertContextTest {

  private static final String ALICE = "arn:aws:sts::111122223333:assumed-role/ops/alice";

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  @Test
  void aDrillIsCalledADrillAndNamesItsAuthor() {
    asAlice(new OperatorCommand.Move("web", "node-b", null, true, false));

    assertTrue(last().subject().endsWith("(drill by alice)"), last().subject());
  }

  @Test
  void aManualMoveNamesItsAuthorAndIsNoDrill() {
    asAlice(TestRecords.move("web", "node-b", null));

    assertTrue(last().text().contains("requested by " + ALICE), last().text());
    assertFalse(last().text().contains("drill"), last().text());
  }

  @Test
  void aFailureSoonAfterAChangeOfTheSpecNamesTheChangeAndItsAuthor() {
    changeTheSpec();
    cluster.after(Duration.ofMinutes(2));

    failOver();

    assertTrue(last().text().contains(ALICE + " applied a spec 2 min"), last().text());
    assertTrue(last().text().matches("(?s).*changed: .*migration-threshold.*"), last().text());
  }

  @Test
  void aFailureLongAfterAChangeOfTheSpecDoesNotBlameIt() {
    changeTheSpec();
    cluster.after(Duration.ofMinutes(16));

    failOver();

    assertFalse(last().text().contains("applied a spec"), last().text());
  }

  private void changeTheSpec() {
    asAlice(
        OperatorCommand.Apply.ofSpec(
            Specs.twoNodes().meta(Specs.failing(1, Duration.ZERO)).spec()));
  }

  private void failOver() {
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(4);
    assertTrue(last().subject().contains("moved node-a -> node-b"), last().subject());
  }

  private void asAlice(OperatorCommand command) {
    new Operator(cluster.ports).run(cluster.spec.cluster(), command, ALICE);
    cluster.advance(4);
  }

  private Alert last() {
    return cluster.notifier.delivered().getLast().alert();
  }
}
