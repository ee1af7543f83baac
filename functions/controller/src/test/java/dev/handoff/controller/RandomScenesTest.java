package dev.handoff.controller;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.testing.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks the invariants under random faults: nodes die, pause, reboot and leave; services fail;
 * calls are refused, lost or late; evaluations are killed; operators interfere; clocks jump. Safety
 * is checked at every step. When the faults end, the group must be served again.
 */
class RandomScenesTest {

  /** More for a longer run: {@code ./mvnw verify -Dhandoff.seeds=10000}. */
  private static final OnFail[] DEMANDS = {OnFail.STOP, OnFail.BLOCK, OnFail.STANDBY};

  private static final int SEEDS = Integer.getInteger("handoff.seeds", Level.cases(8, 200));

  private static final int TROUBLES = 40;

  @TestFactory
  Stream<DynamicTest> invariantsHoldUnderRandomFaults() {
    return IntStream.range(0, SEEDS)
        .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> new Run(seed).advance()));
  }

  private static final class Run {
    private final Random random;
    private final TestCluster cluster;
    private final List<String> script = new ArrayList<>();
    private final Promises promises;

    Run(long seed) {
      random = new Random(seed);
      Specs specs = random.nextBoolean() ? Specs.twoNodes() : Specs.twoNodes().threeNodes();
      if (random.nextInt(3) == 0) {
        specs = specs.overlapping();
      }
      if (random.nextInt(3) == 0) {
        specs = specs.selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP));
      }
      cluster = TestCluster.serving(specs.spec());
      promises = new Promises(cluster);
    }

    void advance() {
      try {
        for (int i = 0; i < TROUBLES; i++) {
          problem();
          cluster.advance(random.nextInt(4));
          if (random.nextInt(4) == 0) {
            cluster.evaluate(Trigger.SCHEDULE);
          }
          promises.checkSafety();
        }
        script.add(cluster.clock.now() + " healed");
        promises.heal();
        promises.checkServed();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(e.getMessage() + "\n" + String.join("\n", script), e);
      }
    }

    private void problem() {
      List<String> names = List.copyOf(cluster.actors.keySet());
      String name = names.get(random.nextInt(names.size()));
      TestNode node = cluster.node(name);
      int kind = random.nextInt(17);
      script.add(cluster.clock.now() + " trouble " + kind + " at " + name + ", " + cluster.group());
      switch (kind) {
        case 0 -> node.die();
        case 1 -> node.resume();
        case 2 -> node.reboot();
        case 3 -> node.leave();
        case 4 -> node.fail("web", "httpd", random.nextBoolean());
        case 5 -> node.startsFail(random.nextBoolean());
        case 6 -> node.ignoresOrders(random.nextBoolean());
        case 7 -> node.cannotStop("web");
        case 8 -> cluster.addresses.failNext("eip", pick(FaultyAddresses.Fault.values()));
        case 9 -> cluster.store.failNext(pick(FaultyClusterStore.Fault.values()));
        case 10 -> cluster.notifier.failNext(pick(MemoryNotifier.Fault.values()));
        case 11 -> cluster.operate(command(name));
        case 12 -> accuse(name, names);
        case 13 -> killAnEvaluation();
        case 14 -> cluster.addresses.land();
        case 15 -> cluster.clock.jump(cluster.clock.now().plusSeconds(random.nextInt(-600, 600)));
        case 16 -> node.fail("web", "httpd", pick(DEMANDS));
        default -> throw new IllegalStateException();
      }
    }

    private <T> T pick(T[] values) {
      return values[random.nextInt(values.length)];
    }

    private OperatorCommand command(String node) {
      return switch (random.nextInt(7)) {
        case 0 -> TestRecords.move("web", node, Lifetime.of(Duration.ofSeconds(30)));
        case 1 -> new OperatorCommand.Ban("web", node, null, true);
        case 2 -> new OperatorCommand.Clear("web", null);
        case 3 -> new OperatorCommand.Cleanup("web", null);
        case 4 -> new OperatorCommand.Standby(node, true);
        case 5 -> new OperatorCommand.Online(node);
        default -> OperatorCommand.Maintenance.ofDefaultLifetime(random.nextInt(3) == 0);
      };
    }

    private void accuse(String accused, List<String> names) {
      names.stream()
          .filter(name -> !name.equals(accused))
          .forEach(name ->
              cluster.node(name).reportMissed(cluster.node(accused), Duration.ofSeconds(5)));
    }

    private void killAnEvaluation() {
      Killing killing =
          new Killing(cluster.ports, random.nextInt(12), pick(Killing.Moment.values()));
      try {
        new Evaluation(killing.ports()).run(cluster.spec.cluster(), Trigger.BEAT);
      } catch (Killing.Killed expected) {
        killing.land();
      }
    }
  }
}
