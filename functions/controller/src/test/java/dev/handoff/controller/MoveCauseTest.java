package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A move names the fact that changed. */
class MoveCauseTest {
  @Test
  void aLostGatewayIsNamedWithItsValue() {
    assertEquals("gateway is 0 on node-a", cause(AlertScenario.PROBE_AS_CAUSE.cluster()));
  }

  @Test
  void onlyValuesThatCrossAThresholdAreInTheJournal() {
    assertEquals(
        List.of(
            new ClusterEvent.ProbeChanged("node-a", "gateway", null, "0"),
            new ClusterEvent.ProbeChanged("node-a", "gateway", "0", "1000")),
        AlertScenario.PROBE_AS_CAUSE.cluster().events(ClusterEvent.ProbeChanged.class));
  }

  @Test
  void aFailbackNamesTheNodeThatReturned() {
    TestCluster cluster = preferringA();
    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(4);
    cluster.node("node-a").reboot();
    cluster.advance(4);
    assertEquals("node-a is back; the spec prefers node-a", cause(cluster));
  }

  @Test
  void aFailbackNamesTheBanThatExpired() {
    TestCluster cluster = preferringA();
    cluster.operate(TestRecords.ban("web", "node-a", Lifetime.of(Duration.ofSeconds(30))));
    cluster.schedule();
    assertEquals("the ban from node-a expired; the spec prefers node-a", cause(cluster));
  }

  @Test
  void aFailbackNamesTheCommand() {
    TestCluster cluster = preferringA();
    cluster.operate(TestRecords.standby("node-a"));
    cluster.advance(4);
    cluster.operate(new OperatorCommand.Online("node-a"));
    assertEquals("operator: online node-a; the spec prefers node-a", cause(cluster));
  }

  private static TestCluster preferringA() {
    return TestCluster.serving(Specs.twoNodes().preferring("node-a", 5000).spec());
  }

  private static String cause(TestCluster cluster) {
    return cluster.events(ClusterEvent.HandoverBegun.class).getLast().cause().describe();
  }
}
