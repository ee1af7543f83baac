package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Score;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The group db has a service db. In a constraint, that name means the group. */
class SharedNameTest {

  private static final Specs BASE = Specs.twoNodes();

  @Test
  void theWholeGroupFollowsItsColocation() {
    TestCluster cluster =
        TestCluster.serving(
            BASE.beside(
                BASE.group("db", "volume", "db"),
                new Constraint.Colocation("db", "web", Score.INFINITY, null)));

    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(10);

    assertEquals("node-b", cluster.record().group("db").owner());
    assertEquals(List.of(), cluster.record().group("db").inactive());
  }

  @Test
  void anOrderWaitsForTheServicesAfterTheOneWithTheSameName() {
    GroupSpec db = BASE.group("db", "db", "pooler");
    ResourceOptions stopped =
        new ResourceOptions(db.meta(), GroupSpec.TargetRole.STOPPED, true, true);
    ClusterSpec spec =
        BASE.beside(
            new GroupSpec(
                "db",
                db.resources(),
                db.meta(),
                db.targetRole(),
                true,
                false,
                Map.of("pooler", stopped),
                null),
            new Constraint.Order("db", "web", true, null));
    TestCluster cluster = new TestCluster(spec);

    cluster.apply(spec);
    cluster.advance(10);

    assertFalse(cluster.node("node-a").runs("web", "httpd"));
  }
}
