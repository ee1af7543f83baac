package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent.NodePoweredOff;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PowerOffRecordedTest {

  private final CheckedCluster cluster = CheckedCluster.serving(new PowerOffRecorded(), "");

  @ParameterizedTest
  @CsvSource({"true, true, 0", "true, false, 1", "false, true, 1"})
  void aSecondEntryNeedsACallToALaterBootEvenIfThatSentNoHeartbeat(
      boolean hasBooted, boolean isCalled, int violations) {
    call();
    journal();
    if (hasBooted) {
      cluster.truth.node("node-a").recordBoot("boot-2");
    }
    if (isCalled) {
      call();
    }

    journal();

    assertEquals(violations, cluster.atTheEnd().size(), cluster.broken()::toString);
  }

  private void call() {
    cluster.see(new Fact.PowerOffRequested("shop", "node-a", cluster.view()));
  }

  private void journal() {
    cluster.commits(new NodePoweredOff("node-a", null, "web", "it was unreachable", false, false));
  }
}
