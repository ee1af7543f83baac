package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Self-fencing stops nothing in maintenance mode, whatever the node's last heartbeat says. */
class LostInMaintenanceTest {

  private static final ClusterSpec SPEC =
      Specs.twoNodes()
          .selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP))
          .spec();

  @ParameterizedTest(name = "heartbeat overwritten: {0}")
  @ValueSource(booleans = {false, true})
  void theBackupStartsOnlyOnceTheOwnerIsBack(boolean isOverwritten) {
    TestCluster cluster = TestCluster.serving(SPEC);
    cluster.node("node-a").die();
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    if (isOverwritten) {
      cluster.channel.poisonBeat(SPEC, SPEC.node("node-a").orElseThrow(), "{");
    }
    cluster.schedule();
    cluster.schedule();

    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    cluster.schedule();
    cluster.advance(4);

    assertFalse(cluster.record().maintenance());
    assertFalse(cluster.node("node-b").isActive("web"));

    cluster.node("node-a").resume();
    cluster.schedule();
    cluster.advance(4);

    assertTrue(cluster.node(Objects.requireNonNull(cluster.owner())).isActive("web"));
    assertNull(cluster.record().node("node-a").formerPlans());
  }
}
