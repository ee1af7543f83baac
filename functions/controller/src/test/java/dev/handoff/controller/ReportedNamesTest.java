package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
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

  private static ClusterSpec withService(String name) {
    return Specs.twoNodes().resources(Specs.EIP, Specs.service(name, Service.Runs.ACTIVE)).spec();
  }
}
