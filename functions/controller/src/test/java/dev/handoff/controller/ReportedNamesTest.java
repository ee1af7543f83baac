package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A name from a heartbeat reaches the record and the alerts only if it is that of a resource. */
class ReportedNamesTest {

  @Test
  void aFailureUnderTheNameOfAGroupIsIgnored() {
    TestCluster cluster = TestCluster.serving(withService("httpd"));

    cluster.node("node-b").invents(ResourceReport.basic("web", State.UNKNOWN, 1, null));
    cluster.advance(1);
    cluster.after(Duration.ofMinutes(5));

    assertEquals(Map.of(), cluster.record().node("node-b").failures());
    assertEquals(List.of(), cluster.events(ClusterEvent.WarningRaised.class));
  }

  @Test
  void renamingAServiceDropsItsFailuresAlthoughAGroupStillHasItsName() {
    TestCluster cluster = TestCluster.serving(withService("web"));
    cluster.node("node-b").reports(ResourceReport.basic("web", State.STOPPED, 1, null));
    cluster.advance(1);
    cluster.node("node-b").die();

    cluster.apply(withService("httpd"));

    assertEquals(1, cluster.events(ClusterEvent.ResourceFailed.class).size());
    assertEquals(Map.of(), cluster.record().node("node-b").failures());
  }

  @Test
  void killsOfUnknownServicesCauseOneAlertWithAFixedWording() {
    TestCluster cluster = TestCluster.serving(withService("httpd"));
    int before = cluster.notifier.delivered().size();

    cluster.node("node-b").reportsKillOf("invented-1", "invented-2");
    cluster.schedule();

    assertEquals(
        List.of("cluster-1: a removed service was killed on node-b"),
        cluster.notifier.delivered().stream().skip(before).map(m -> m.alert().subject()).toList());
    assertFalse(Json.write(cluster.record()).contains("invented"));
  }

  @Test
  void aKillIsJournaledOnceAlthoughItsServiceIsRemovedAndAddedAgain() {
    ClusterSpec withProxy =
        Specs.twoNodes()
            .resources(Specs.EIP, Specs.service("proxy", Service.Runs.EVERYWHERE))
            .spec();
    TestCluster cluster = TestCluster.serving(withProxy);
    cluster.node("node-b").reportsKillOf("proxy");
    cluster.advance(1);

    cluster.apply(Specs.twoNodes().resources(Specs.EIP).spec());
    cluster.schedule();
    cluster.apply(withProxy);
    cluster.schedule();

    assertEquals(1, cluster.events(ClusterEvent.ResourceKilled.class).size());
  }

  private static ClusterSpec withService(String name) {
    return Specs.twoNodes().resources(Specs.EIP, Specs.service(name, Service.Runs.ACTIVE)).spec();
  }
}
