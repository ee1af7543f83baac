package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Node-a owns the group under epoch 2, and another record is committed. */
class OneOwnerPerEpochTest {

  private final CheckedCluster cluster = new CheckedCluster(new OneOwnerPerEpoch());

  OneOwnerPerEpochTest() {
    cluster.commits();
  }

  @Test
  void anotherOwnerUnderTheNextEpochIsAccepted() {
    commits(3, "node-b", "boot", 1);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void anEpochThatGoesBackIsReported() {
    commits(1, "node-a", "boot", 1);

    assertEquals(List.of("web went from epoch 2 back to 1"), cluster.broken());
  }

  @Test
  void anotherOwnerUnderTheSameEpochIsReported() {
    commits(2, "node-b", "boot", 1);

    assertEquals(
        List.of("web has two owners of epoch 2: node-a (boot) and node-b (boot)"),
        cluster.broken());
  }

  @Test
  void anotherBootOfTheOwnerUnderTheSameEpochIsReported() {
    commits(2, "node-a", "next boot", 1);

    assertEquals(
        List.of("web has two owners of epoch 2: node-a (boot) and node-a (next boot)"),
        cluster.broken());
  }

  @Test
  void aRestoredBackupBeginsANewCount() {
    commits(1, "node-b", "boot", 0);

    assertEquals(List.of(), cluster.broken());
  }

  private void commits(long epoch, String owner, String boot, long function) {
    Assignment next =
        new Assignment(epoch, owner, boot, new Phase.Settled(), null, List.of(), null);
    cluster.commits(cluster.record.withGroups(Map.of("web", next)), function);
  }
}
