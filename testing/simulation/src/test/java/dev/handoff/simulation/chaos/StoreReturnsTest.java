package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No node is blamed for the time in which the state store was down. The outcome depends on which
 * node or function gets through first, so each story is played with many seeds. {@code
 * -Dhandoff.seeds=N} plays more.
 */
final class StoreReturnsTest {
  private static final int SEEDS = Integer.getInteger("handoff.seeds", 12);

  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}, start-timeout: 10s, stop-timeout: 3s}
      """;

  enum Settings {
    PLAIN(""),
    LINK("link: {}"),
    FENCING("fence: stop"),
    LINK_AND_FENCING("link: {}\nfence: stop"),
    SELF_FENCING("self-fencing: {do: stop}"),
    LINK_AND_SELF_FENCING("link: {}\nself-fencing: {do: stop}");

    private final String yaml;

    Settings(String yaml) {
      this.yaml = yaml;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHealthyOwnerIsNotDeclaredLost(Settings settings) {
    playWithEachSeed(
        settings,
        story -> {
          story.loseStore();
          story.pass(Duration.ofSeconds(90));

          story.expectNoBlame();
          if (settings != Settings.SELF_FENCING) {
            story.expectServedBy("a");
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void anOwnerThatDiedDuringTheOutageIsReplacedPromptly(Settings settings) {
    playWithEachSeed(
        settings,
        story -> {
          story.queue.after(Duration.ofSeconds(1), () -> story.begin("a", FaultKind.NODE_CRASH));
          story.loseStore();
          story.pass(Duration.ofSeconds(25));

          story.expectServedBy("b");
        });
  }

  @ParameterizedTest
  @EnumSource
  void aSwitchoverThatTheOutageInterruptsBlamesNoNode(Settings settings) {
    playWithEachSeed(
        settings,
        story -> {
          story.operate(TestRecords.move("web", "b", null));
          story.pass(story.random.between(Duration.ZERO, Duration.ofSeconds(8)));
          story.loseStore();
          story.pass(Duration.ofSeconds(90));

          story.expectNoBlame();
        });
  }

  /** Such a node's heartbeats keep failing, which must not postpone its deadline for ever. */
  @Test
  void anOwnerThatNeverGetsAReplyIsFencedAtItsStopDeadline() {
    playWithEachSeed(
        Settings.FENCING,
        story -> {
          story.begin("a", FaultKind.REPLIES_LOST);
          story.operate(TestRecords.move("web", "b", null));
          story.pass(Duration.ofSeconds(90));

          story.expectServedBy("b");
        });
  }

  private static void playWithEachSeed(Settings settings, Consumer<Story> steps) {
    List<String> failures = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      var story = new Story(seed);
      story.start(SPEC + settings.yaml);
      story.pass(story.random.between(Duration.ZERO, Duration.ofMinutes(1)));
      steps.accept(story);
      story.functions.end();
      story.history.violations().forEach(violation -> story.problems.add(violation.toString()));
      if (!story.problems.isEmpty()) {
        failures.add("seed " + seed + ": " + story.problems + "\n");
      }
    }
    assertEquals(List.of(), failures);
  }

  /** A pair on AWS if the seed is odd, and on Oracle Cloud if it is even. */
  private static final class Story extends ScriptedCluster {
    final List<String> problems = new ArrayList<>();
    private boolean hasFenced;

    Story(long seed) {
      super(seed % 2 == 1 ? Provider.AWS : Provider.OCI, seed);
    }

    @Override
    void observe(Fact fact) {
      hasFenced |= fact instanceof Fact.PowerOffRequested;
    }

    /**
     * Takes the store away for 4 to 70 seconds, and returns when the functions have it again. Each
     * node gets through up to two seconds later.
     */
    void loseStore() {
      Duration outage =
          random.between(Duration.ofSeconds(4), Duration.ofSeconds(random.chance(0.5) ? 12 : 70));
      for (String node : machines.keySet()) {
        queue.after(
            random.between(outage, outage.plusSeconds(2)), begin(node, FaultKind.STORE_OUTAGE));
      }
      Runnable end = disturbCloud(FaultKind.STORE_DOWN, 1);
      pass(outage);
      end.run();
    }

    void expectNoBlame() {
      events(ClusterEvent.NodeUnreachable.class).forEach(lost -> problems.add(lost.toString()));
      events(ClusterEvent.StartFailed.class).forEach(failed -> problems.add(failed.toString()));
      events(ClusterEvent.Held.class).stream()
          .filter(held -> held.group() != null)
          .forEach(held -> problems.add(held.toString()));
      events(ClusterEvent.HandoverBegun.class).stream()
          .map(ClusterEvent.HandoverBegun::cause)
          .filter(Cause::isRollback)
          .forEach(cause -> problems.add(cause.toString()));
      if (hasFenced) {
        problems.add("a node was powered off");
      }
      if (!isServed()) {
        problems.add("clients are not served");
      }
    }

    void expectServedBy(String node) {
      if (!isServed() || !Objects.requireNonNull(machines.get(node)).hasStarted("httpd")) {
        problems.add(node + " does not serve");
      }
    }
  }
}
