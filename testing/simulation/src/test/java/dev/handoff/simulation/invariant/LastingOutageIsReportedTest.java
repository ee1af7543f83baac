package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Alert;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** No node runs the group web. */
class LastingOutageIsReportedTest {

  private CheckedCluster cluster = new CheckedCluster(new LastingOutageIsReported());

  @Test
  void groupThatIsDownWithoutAnAlertIsAViolation() {
    assertEquals(List.of("web is down for PT2H, and no open alert says so"), afterTwoHours());
  }

  @Test
  void groupNeedsNoAlertOnlyOnceAllNodesAreOnStandby() {
    cluster.grants(new OperatorCommand.Standby("node-a", true));
    assertEquals(1, afterTwoHours().size());

    cluster.grants(new OperatorCommand.Standby("node-b", true));
    assertEquals(1, afterTwoHours().size());
  }

  @Test
  void groupThatRunsNeedsNoAlert() {
    cluster.truth.node("node-b").setRunning("httpd", true);

    assertEquals(List.of(), afterTwoHours());
  }

  @Test
  void serviceIsFoundByTheNameOfItsUnit() {
    cluster =
        new CheckedCluster(
            new LastingOutageIsReported(), yaml -> yaml.replace("httpd: {", "server: {"));
    cluster.truth.node("node-b").setRunning("httpd", true);

    assertEquals(List.of(), afterTwoHours());
  }

  @Test
  void groupThatRunsWithoutItsOptionalServiceNeedsNoAlert() {
    cluster =
        new CheckedCluster(new LastingOutageIsReported(), CheckedCluster::withOptionalService);
    cluster.truth.node("node-b").setRunning("httpd", true);

    assertEquals(List.of(), afterTwoHours());
  }

  @Test
  void alertCountsUntilItIsResolved() {
    receive(false);
    assertEquals(List.of(), afterTwoHours());

    receive(true);
    assertEquals(1, afterTwoHours().size());
  }

  @Test
  void alertIsNotEnoughWhereFailuresExpire() {
    cluster =
        new CheckedCluster(
            new LastingOutageIsReported(), "defaults: {failure-timeout: 1m, when-all-fail: stop}");
    receive(false);

    assertEquals(List.of("web is down for PT2H, although it needs no cleanup"), afterTwoHours());
  }

  @Test
  void alertIsNotEnoughWhereTheLastNodeRetries() {
    cluster = new CheckedCluster(new LastingOutageIsReported(), "defaults: {failure-timeout: 0s}");
    receive(false);

    assertEquals(List.of("web is down for PT2H, although it needs no cleanup"), afterTwoHours());
  }

  private void receive(boolean resolves) {
    Map<String, String> attributes =
        Map.of("incident", "1", "group", "web", "severity", "critical", "resolves", "" + resolves);
    cluster.see(
        new Fact.Received(
            "shop",
            new Alert(
                "1",
                "shop",
                "down",
                "\nWhat to do\n  handoff cleanup web --cluster shop",
                "{}",
                attributes)));
  }

  private List<String> afterTwoHours() {
    cluster.truth.node("node-a").setOutOfContact(false, 0);
    cluster.truth.node("node-b").setOutOfContact(false, 0);
    cluster.nowNanos += Duration.ofHours(2).toNanos();
    cluster.see(new Fact.FunctionBegan("shop", 1, Trigger.SCHEDULE));
    return cluster.broken();
  }
}
