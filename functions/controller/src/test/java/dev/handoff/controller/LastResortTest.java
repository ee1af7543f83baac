package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The owner is lost. Of the other nodes, node-a has failed, and node-c refuses its plan. */
class LastResortTest {
  private static final Resource HTTPD = Specs.service("httpd", Service.Runs.ACTIVE);

  @Test
  void theFailedNodeIsOrderedToStartButGetsNoAddressYet() {
    TestCluster cluster = afterTheLossOfTheOwner(true, HTTPD, Specs.EIP);

    assertEquals(Role.ACTIVE, cluster.orders("node-a").of("web").orElseThrow().role());
    assertEquals(new Place.AtNode("node-b"), place(cluster));
  }

  @Test
  void theAddressFollowsOnceTheFailedNodeServes() {
    TestCluster cluster = afterTheLossOfTheOwner(true, HTTPD, Specs.EIP);

    cluster.node("node-a").heal();
    cluster.advance(3);

    assertTrue(cluster.node("node-a").isActive("web"));
    assertEquals(new Place.AtNode("node-a"), place(cluster));
  }

  /** The service may need the address in order to start. */
  @Test
  void anAddressBeforeTheFailedServiceMovesAtOnce() {
    assertEquals(new Place.AtNode("node-a"), place(afterTheLossOfTheOwner(true, Specs.EIP, HTTPD)));
  }

  @Test
  void theAddressMovesAtOnceIfTheThirdNodeIsGone() {
    assertEquals(
        new Place.AtNode("node-a"), place(afterTheLossOfTheOwner(false, HTTPD, Specs.EIP)));
  }

  @Test
  void theAddressMovesOnceTheRefusingNodeIsBanned() {
    TestCluster cluster = afterTheLossOfTheOwner(true, HTTPD, Specs.EIP);

    cluster.operate(new OperatorCommand.Ban("web", "node-c", null));
    cluster.advance(3);

    assertEquals(new Place.AtNode("node-a"), place(cluster));
  }

  private static TestCluster afterTheLossOfTheOwner(boolean refuses, Resource... resources) {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes().threeNodes().resources(resources).with(ClusterOption.KEEP_TRYING));
    if (refuses) {
      cluster.node("node-c").refuses("web");
    } else {
      cluster.node("node-c").leave();
    }
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(6);
    assertEquals(new Place.AtNode("node-b"), place(cluster));
    cluster.node("node-a").ignoresOrders(true);
    cluster.node("node-b").leave();
    cluster.evaluate();
    cluster.advance(2);
    return cluster;
  }

  private static Place place(TestCluster cluster) {
    return cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place();
  }
}
