package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An alert that cannot be built is sent in a simpler form. */
class SimplifiedAlertTest {

  /** The body of this alert needs the name of a resource. */
  private static final ClusterEvent WITHOUT_A_BODY =
      new ClusterEvent.WarningRaised(
          Warning.of(WarningKind.NEVER_PASSED, "web", null, null, ""), Duration.ZERO);

  /** Even the subject of this alert cannot be built, because formatting the duration overflows. */
  private static final ClusterEvent WITHOUT_A_SUBJECT =
      new ClusterEvent.WarningRaised(
          Warning.of(WarningKind.GROUP_DOWN, "web", null, null, ""),
          Duration.ofSeconds(Long.MAX_VALUE));

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
  private final int before = cluster.notifier.delivered().size();

  @Test
  void itDoesNotBlockLaterAlerts() {
    List<String> owed =
        cluster.owe(
            List.of(WITHOUT_A_BODY, new ClusterEvent.StartFailed("web", "node-b", 1, "no")));

    cluster.evaluate();

    assertEquals(owed, sent().stream().map(Alert::id).toList());
    assertTrue(sent().getFirst().text().contains(Alerts.SIMPLIFIED_NOTICE));
  }

  @Test
  void itCountsAsAnEvaluationError() {
    String id = cluster.owe(List.of(WITHOUT_A_BODY)).getFirst();

    List<String> errors = assertInstanceOf(Outcome.Evaluated.class, cluster.evaluate()).errors();

    assertTrue(errors.toString().startsWith("[alert " + id + " is incomplete: "), errors::toString);
  }

  @Test
  void aCriticalAlertStillPages() {
    cluster.owe(List.of(WITHOUT_A_SUBJECT));

    cluster.evaluate();

    assertEquals(
        List.of("cluster-1/web: group-down"),
        cluster.pages().stream().map(Alert::subject).toList());
  }

  private List<Alert> sent() {
    return cluster.notifier.delivered().stream().skip(before).map(m -> m.alert()).toList();
  }
}
