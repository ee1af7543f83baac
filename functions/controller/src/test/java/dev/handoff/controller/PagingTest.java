package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group that has not been served for 50 s pages once, whatever else happens. */
class PagingTest {

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  private void passMinutes(int minutes) {
    for (int i = 0; i < minutes; i++) {
      cluster.schedule();
    }
  }

  private List<Duration> outagesRaised() {
    return cluster.events(ClusterEvent.WarningRaised.class).stream()
        .filter(raised -> raised.warning().kind() == WarningKind.GROUP_DOWN)
        .map(ClusterEvent.WarningRaised::lasted)
        .toList();
  }

  private boolean wasCleared() {
    return cluster.events(ClusterEvent.WarningCleared.class).stream()
        .anyMatch(cleared -> cleared.warning().kind() == WarningKind.GROUP_DOWN);
  }

  @Test
  void aUsualFailoverPagesNobody() {
    cluster.node("node-a").leave();

    cluster.evaluate();
    passMinutes(3);

    assertEquals(List.of(), cluster.pages());
  }

  @Test
  void aFailoverThatWaitsForASilentCloudPagesWithinAMinute() {
    cluster.addresses.outage("no answer");
    cluster.node("node-a").leave();

    cluster.evaluate();
    passMinutes(1);

    assertEquals(1, outagesRaised().size());
    assertTrue(outagesRaised().getFirst().compareTo(Duration.ofMinutes(1)) < 0);
  }

  @Test
  void anOutageThatAnotherAlertHasExplainedPagesOnce() {
    cluster.addresses.refuse("node-b");
    cluster.node("node-a").leave();

    cluster.evaluate();
    passMinutes(20);

    assertFalse(cluster.events(ClusterEvent.AddressMoveRefused.class).isEmpty());
    assertEquals(1, cluster.pages().size(), cluster.pages()::toString);
    assertEquals(1, outagesRaised().size());
  }

  @Test
  void thePageIsClearedOnlyWhenTheGroupIsServed() {
    cluster.addresses.refuse("node-b");
    cluster.node("node-a").leave();
    passMinutes(3);

    cluster.operate(new OperatorCommand.Cleanup("web", null));
    passMinutes(1);
    assertFalse(wasCleared());

    cluster.addresses.heal();
    passMinutes(3);
    assertTrue(wasCleared());
  }

  @Test
  void anOutageIsRaisedWhileEveryNodeIsUnreachable() {
    cluster.node("node-a").die();
    cluster.node("node-b").die();

    passMinutes(4);

    assertEquals(1, outagesRaised().size());
  }

  @Test
  void aGroupThatOperatorsHaveLeftNoNodePagesNobody() {
    cluster.operate(TestRecords.ban("web", "node-b", Lifetime.FOREVER));
    cluster.operate(new OperatorCommand.Standby("node-a", true));

    passMinutes(20);

    assertEquals(List.of(), cluster.pages());
  }

  @Test
  void aGroupWhoseOnlyPermittedNodeIsGonePages() {
    cluster.operate(TestRecords.standby("node-b"));
    cluster.node("node-a").leave();

    passMinutes(2);

    assertEquals(1, cluster.pages().size(), cluster.pages()::toString);
  }

  /** The simulation found this: all services ran on the new owner, so the group seemed served. */
  @Test
  void aPartialGroupWhoseAddressStaysAtADeadNodePages() {
    Service cache = Specs.service("cache", Service.Runs.EVERYWHERE);
    Service httpd = Specs.service("httpd", Service.Runs.EVERYWHERE);
    TestCluster pair =
        TestCluster.serving(Specs.twoNodes().resources(cache, httpd, Specs.EIP).spec());
    pair.node("node-a")
        .reports(
            ResourceReport.basic("httpd", ResourceReport.State.FAILED, ResourceReport.FATAL, ""));
    pair.advance(4);
    pair.node("node-a")
        .reports(
            ResourceReport.basic(
                "httpd", ResourceReport.State.RUNNING, ResourceReport.FATAL, null));

    pair.node("node-b").die();
    for (int minutes = 0; minutes < 4; minutes++) {
      pair.schedule();
    }

    assertEquals(List.of("httpd", "eip"), pair.group().inactive());
    assertEquals(1, pair.pages().size(), pair.pages()::toString);
  }

  @Test
  void anOutageInMaintenancePagesNobody() {
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.node("node-a").leave();

    passMinutes(20);

    assertEquals(List.of(), cluster.pages());
  }

  @Test
  void aCheckThatCannotBeMadePagesNobody() {
    cluster
        .node("node-a")
        .reports(ResourceReport.basic("httpd", ResourceReport.State.UNKNOWN, 0, "no such command"));

    passMinutes(20);

    assertEquals(List.of(), cluster.pages());
  }
}
