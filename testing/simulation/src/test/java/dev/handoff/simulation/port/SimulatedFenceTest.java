package dev.handoff.simulation.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.Fiber;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * A function decides on one read of the heartbeats, and reads them again before a power-off. The
 * checkers must judge each of its calls by the read on which that call rests.
 */
class SimulatedFenceTest {

  private static final String SPEC =
      """
      cluster: shop
      nodes:
        a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
        b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
      """;

  private static final Map<String, NodeReading> ANSWERED =
      Map.of("a", new NodeReading.NotHeard(null));
  private static final Map<String, NodeReading> FAILED =
      Map.of("a", new NodeReading.Unreadable("throttled"));

  private final List<Map<String, NodeReading>> readingsAtPowerOff = new ArrayList<>();
  private Map<String, NodeReading> readingsAfterwards = Map.of();

  @Test
  void aFailedReadBeforeAPowerOffDoesNotHideTheReadOfTheDecision() {
    decideAndPowerOff(ANSWERED, FAILED);

    assertEquals(ANSWERED, readingsAfterwards);
  }

  @Test
  void aGoodReadBeforeAPowerOffDoesNotHideADecisionWithoutData() {
    decideAndPowerOff(FAILED, ANSWERED);

    assertEquals(FAILED, readingsAfterwards);
  }

  @Test
  void thePowerOffItselfIsJudgedByTheReadBeforeIt() {
    decideAndPowerOff(FAILED, ANSWERED);

    assertEquals(List.of(ANSWERED), readingsAtPowerOff);
  }

  /**
   * Runs a function that, like the controller, withdraws the power-off if its second read fails.
   */
  private void decideAndPowerOff(
      Map<String, NodeReading> atDecision, Map<String, NodeReading> beforePowerOff) {
    ClusterSpec spec =
        assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec", SPEC)).spec();
    var queue = new EventQueue();
    var history = new History(queue, false, List::of);
    history.add(new GroundTruth(spec));
    history.watch(
        "shop",
        fact -> {
          if (fact instanceof Fact.PowerOffRequested request) {
            readingsAtPowerOff.add(request.view().readings());
          }
        });
    var cloud =
        new Cloud(Provider.AWS, queue, new ActiveFaults(), history, new AlreadyOff(), false);
    var fiber =
        new Fiber(
            queue,
            self -> {
              var function = new Invocation(cloud, "shop", 1, self, new SeededRandom(1));
              function.observe(atDecision);
              new SimulatedFence(function)
                  .powerOff(
                      spec.nodes().getFirst(),
                      () -> {
                        function.observe(beforePowerOff);
                        return beforePowerOff.equals(ANSWERED);
                      });
              readingsAfterwards = function.view().readings();
            });
    fiber.start();
    queue.runUntil(Duration.ofMinutes(1).toNanos());
    assertTrue(fiber.isFinished());
  }

  private static final class AlreadyOff implements Cloud.Power {

    @Override
    public void off(String cluster, String node) {}

    @Override
    public boolean isOff(String cluster, String node) {
      return true;
    }
  }
}
