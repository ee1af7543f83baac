package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Both nodes are stopped in the evening, as docs/guides/overnight.md describes. */
final class StoppedOvernightTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:alerts"}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [/bin/httpd]}
      """;

  private static final String LINK_AND_SELF_FENCING =
      """
      link: {}
      heartbeat: {timeout: 40s}
      self-fencing: {after: 10s}
      """;

  private final List<String> pages = new ArrayList<>();
  private final Map<Long, Long> startOfFunctions = new HashMap<>();
  private long longestFunctionNanos;

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.FunctionBegan began) {
      startOfFunctions.put(began.function(), queue.nowNanos());
    }
    if (fact instanceof Fact.FunctionEnded ended) {
      long start = Objects.requireNonNull(startOfFunctions.remove(ended.function()));
      longestFunctionNanos = Math.max(longestFunctionNanos, queue.nowNanos() - start);
    }
    if (fact instanceof Fact.Received received
        && "critical".equals(received.alert().attributes().get("severity"))) {
      pages.add(received.alert().subject());
    }
  }

  private void stopForTheNight() {
    List<Runnable> boots =
        List.of(begin("a", FaultKind.NODE_LEAVE), begin("b", FaultKind.NODE_LEAVE));
    pass(Duration.ofHours(12));
    boots.forEach(Runnable::run);
    pass(Duration.ofMinutes(2));
  }

  @Test
  void thePairPagesOnceAndServesAgainInTheMorning() {
    start(SPEC);

    stopForTheNight();

    assertEquals(1, pages.size(), pages::toString);
    assertTrue(isServed());
  }

  @Test
  void maintenanceModeAvoidsThePage() {
    start(SPEC);
    operate(new OperatorCommand.Maintenance(true, new Lifetime(Duration.ofHours(14))));

    stopForTheNight();
    maintenance(false);
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(), pages);
    assertTrue(isServed());
  }

  /** Returns the settings of a spec, each with every way and order in which two nodes can end. */
  static Stream<Arguments> endings() {
    List<FaultKind> ways = List.of(FaultKind.NODE_CRASH, FaultKind.NODE_LEAVE);
    List<Arguments> all = new ArrayList<>();
    for (String settings : List.of("", LINK_AND_SELF_FENCING, "fence: stop")) {
      for (FaultKind owner : ways) {
        for (FaultKind backup : ways) {
          for (int seconds : List.of(-60, -5, 0, 5, 60)) {
            all.add(Arguments.of(settings, owner, backup, seconds));
          }
        }
      }
    }
    return all.stream();
  }

  @ParameterizedTest(name = "[{0}] the owner: {1}, the backup: {2}, {3} s later")
  @MethodSource("endings")
  void theFunctionDoesNotWaitForNodesThatAreGone(
      String settings, FaultKind owner, FaultKind backup, int secondsUntilBackupEnds) {
    start(SPEC + settings);
    Duration apart = Duration.ofSeconds(secondsUntilBackupEnds);

    queue.after(Duration.ofMinutes(2), () -> begin("a", owner));
    queue.after(Duration.ofMinutes(2).plus(apart), () -> begin("b", backup));

    assertFunctionStopsWaiting();
  }

  @Test
  void theFunctionDoesNotWaitForNodesWhoseLastHeartbeatsAreMalformed() {
    start(SPEC);

    for (String node : machines.keySet()) {
      begin(node, FaultKind.NODE_CRASH);
      pass(Duration.ofSeconds(1));
      cloud.mailbox("c/" + node).garble();
    }

    assertFunctionStopsWaiting();
  }

  private void assertFunctionStopsWaiting() {
    pass(Duration.ofMinutes(8));
    longestFunctionNanos = 0;
    pass(Duration.ofMinutes(3));
    Duration longest = Duration.ofNanos(longestFunctionNanos);
    assertTrue(longest.isPositive() && longest.toMillis() < 1000, longest::toString);
  }
}
