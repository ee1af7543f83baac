package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.ResourceOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A resource's own options override those of its group. */
class ResourceOptionsTest {

  @Test
  void aServiceLeavesAtItsOwnThreshold() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .with(
                    "httpd",
                    o ->
                        new ResourceOptions(
                            Specs.failing(3, Duration.ZERO),
                            o.targetRole(),
                            o.managed(),
                            o.critical())));

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(2);
    assertEquals("node-a", cluster.owner());

    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(3);
    assertEquals("node-b", cluster.owner());
    assertEquals(
        new Cause.ServiceFailed("httpd", "node-a", 3, 3),
        cluster.events(ClusterEvent.OwnerChanged.class).getLast().cause());
    assertEquals(3, cluster.events(ClusterEvent.ResourceFailed.class).getLast().threshold());
  }

  @Test
  void aServicesFailuresAreForgivenAfterItsOwnTimeout() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .with(
                    "httpd",
                    o ->
                        new ResourceOptions(
                            Specs.failing(2, Duration.ofSeconds(30)),
                            o.targetRole(),
                            o.managed(),
                            o.critical())));

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(2);
    assertEquals(1, cluster.record().node("node-a").failures("httpd").count());

    cluster.schedule();
    assertEquals(0, cluster.record().node("node-a").failures("httpd").count());
  }

  @Test
  void unmanagedServiceKeepsItsGroupInPlace() {
    ClusterSpec spec =
        Specs.twoNodes()
            .with("httpd", o -> new ResourceOptions(o.meta(), o.targetRole(), false, true));
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.apply(spec);

    cluster.operate(TestRecords.ban("web", "node-a", null));
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
  }
}
