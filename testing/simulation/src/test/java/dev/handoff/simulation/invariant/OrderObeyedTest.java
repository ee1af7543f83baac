package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The group db comes before web, and both move from node-a to node-b. */
class OrderObeyedTest {

  private final CheckedCluster cluster = new CheckedCluster(new OrderObeyed(), "");

  OrderObeyedTest() {
    String yaml =
        """
        cluster: shop
        nodes: {node-a: {}, node-b: {}}
        groups:
          db: {resources: {postgres: {type: systemd, unit: postgres}}}
          web: {resources: {httpd: {type: systemd, unit: httpd}}}
        constraints: [{type: order, first: db, then: web}]
        """;
    var read = assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec.yaml", yaml));
    cluster.grants(OperatorCommand.Apply.ofSpec(read.spec()));
    cluster.truth.node("node-a").setOutOfContact(false, 0);
    cluster.nowNanos = Duration.ofHours(1).toNanos();
    for (String group : List.of("db", "web")) {
      cluster.commits(
          new ClusterEvent.HandoverBegun(
              group, "node-a", "node-b", 3, new Cause.NodeStandby("node-a")));
      cluster.see(new Fact.MachineLogged("shop", "node-a", group + ": backup, epoch 3"));
      cluster.see(new Fact.MachineLogged("shop", "node-b", group + ": active, epoch 3"));
    }
  }

  @Test
  void webMayStartOnceDbIsUpOnItsNewNode() {
    cluster.truth.node("node-b").fullyStarted("postgres").set(true, cluster.nowNanos);
    cluster.see(new Fact.ServiceChanged("shop", "node-b", "httpd", true));

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void dbOnItsOldNodeIsNotEnough() {
    cluster.truth.node("node-a").fullyStarted("postgres").set(true, 0);
    cluster.see(new Fact.ServiceChanged("shop", "node-b", "httpd", true));

    assertEquals(List.of("httpd starts on node-b before db runs"), cluster.broken());
  }

  @Test
  void nodeMayRestartAServiceThatRanThereWhenItGotTheGroup() {
    nodeBGetsWebWhileHttpdIs(ResourceReport.State.RUNNING);

    cluster.see(new Fact.ServiceChanged("shop", "node-b", "httpd", true));

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void serviceThatWasStoppedWhenTheNodeGotTheGroupMustWait() {
    nodeBGetsWebWhileHttpdIs(ResourceReport.State.STOPPED);

    cluster.see(new Fact.ServiceChanged("shop", "node-b", "httpd", true));

    assertEquals(List.of("httpd starts on node-b before db runs"), cluster.broken());
  }

  @Test
  void serviceThatRanMustWaitOnceItsNodeHasBeenOrderedToStopIt() {
    nodeBGetsWebWhileHttpdIs(ResourceReport.State.RUNNING);
    cluster.see(new Fact.MachineLogged("shop", "node-b", "web: backup, epoch 4"));
    cluster.see(new Fact.MachineLogged("shop", "node-b", "web: active, epoch 4"));

    cluster.see(new Fact.ServiceChanged("shop", "node-b", "httpd", true));

    assertEquals(List.of("httpd starts on node-b before db runs"), cluster.broken());
  }

  @Test
  void dbMayNotStopWhileWebRuns() {
    cluster.truth.node("node-a").setRunning("httpd", true);
    cluster.see(new Fact.StopBegun("shop", "node-a", "postgres"));

    assertEquals(
        List.of("postgres is stopped on node-a while httpd runs on node-a"), cluster.broken());
  }

  @Test
  void aNodeThatHasLostTheStoreActsAlone() {
    cluster.truth.node("node-a").setRunning("httpd", true);
    cluster.truth.node("node-a").setOutOfContact(true, cluster.nowNanos);
    cluster.see(new Fact.StopBegun("shop", "node-a", "postgres"));

    assertEquals(List.of(), cluster.broken());
  }

  private void nodeBGetsWebWhileHttpdIs(ResourceReport.State state) {
    var httpd =
        new ResourceReport("httpd", state, 0, null, null, null, null, null, false, null, null);
    cluster.readings = Map.of("node-b", CheckedCluster.heard("node-b", httpd));
    cluster.commits(
        new ClusterEvent.HandoverBegun("web", null, "node-b", 4, new Cause.FirstStart()));
    cluster.see(new Fact.MachineLogged("shop", "node-b", "web: active, epoch 4"));
  }
}
