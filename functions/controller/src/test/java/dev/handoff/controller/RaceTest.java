package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.RepeatedTest;

class RaceTest {

  @RepeatedTest(20)
  void onlyOneOfTwoConcurrentEvaluationsCallsTheCloud() throws Exception {
    TestCluster testCluster = TestCluster.serving(Specs.twoNodes().spec());
    testCluster.node("node-a").leave();
    int before = testCluster.addresses.calls().size();
    CyclicBarrier together = new CyclicBarrier(2);

    try (ExecutorService functions = Executors.newFixedThreadPool(2)) {
      List<Future<Outcome>> outcomes =
          functions.invokeAll(
              List.of(
                  () -> evaluate(testCluster, together), () -> evaluate(testCluster, together)));
      for (Future<Outcome> outcome : outcomes) {
        assertInstanceOf(Outcome.Evaluated.class, outcome.get());
      }
    }

    assertEquals(
        List.of(new FaultyAddresses.Call("eip", "node-b")),
        testCluster.addresses.calls().subList(before, testCluster.addresses.calls().size()));
    assertEquals(2, testCluster.group().epoch());
    testCluster.advance(2);
    assertInstanceOf(Phase.Settled.class, testCluster.phase());
  }

  /** Both have read the same version before either commits. */
  private static Outcome evaluate(TestCluster testCluster, CyclicBarrier together) {
    Ports real = testCluster.ports;
    ClusterStore store = new MeetingStore(real.store(), together);
    return new Evaluation(
            Ports.withoutPools(
                store,
                real.channel(),
                real.addresses(),
                real.journal(),
                real.notifier(),
                real.fence(),
                real.time()))
        .run(testCluster.spec.cluster(), Trigger.BEAT);
  }

  /** A store at which the first commit of each evaluation waits for the other's. */
  private static final class MeetingStore implements ClusterStore {

    private final ClusterStore real;
    private final CyclicBarrier together;
    private boolean met;

    MeetingStore(ClusterStore real, CyclicBarrier together) {
      this.real = real;
      this.together = together;
    }

    @Override
    public Reading read(String cluster) {
      return real.read(cluster);
    }

    @Override
    public Commit commit(String cluster, long expected, ClusterRecord next) {
      if (!met) {
        met = true;
        try {
          together.await(10, TimeUnit.SECONDS);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
          throw new IllegalStateException("the two evaluations did not meet", e);
        }
      }
      return real.commit(cluster, expected, next);
    }

    @Override
    public Commit remove(String cluster, long expected) {
      return real.remove(cluster, expected);
    }

    @Override
    public Optional<String> readSpecText(String cluster) {
      return real.readSpecText(cluster);
    }

    @Override
    public void writeSpecText(String cluster, String text) {
      real.writeSpecText(cluster, text);
    }

    @Override
    public void removeSpecText(String cluster) {
      real.removeSpecText(cluster);
    }

    @Override
    public List<String> clusters() {
      return real.clusters();
    }
  }
}
