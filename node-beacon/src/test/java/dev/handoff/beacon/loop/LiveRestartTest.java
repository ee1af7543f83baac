package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.events.Beat;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A service is at its threshold and keeps failing its monitor, but its process is alive. */
class LiveRestartTest {
  private static final Check REQUEST = Check.Tcp.connectOnly("127.0.0.1", 80);
  private static final Check WORKERS = new Check.Processes("worker", 1);
  private static final ServiceType UNIT = new ServiceType.Systemd("web");
  private static final ServiceType PROCESS =
      new ServiceType.Supervised(List.of("web"), Map.of(), null);
  private static final String RESTART = "stop web, start web";

  static Stream<ServiceType> kindsWithAProcess() {
    return Stream.of(UNIT, PROCESS);
  }

  /** Returns the node one minute after a restart that has not helped. */
  private static LoopHarness overloaded(ServiceType kind) {
    Service web = Plans.service("web", kind, Plans.monitor(REQUEST), Plans.monitor(WORKERS));
    LoopHarness node = LoopHarness.active(ThresholdTest.keepingTrying(Plans.of("1", 1, web)));
    node.wrongChecks.add(REQUEST);
    node.run(Duration.ofMinutes(1));
    node.done.clear();
    return node;
  }

  @ParameterizedTest
  @MethodSource("kindsWithAProcess")
  void itIsRestartedEveryThreeMinutes(ServiceType kind) {
    LoopHarness node = overloaded(kind);

    node.run(Duration.ofMinutes(9));

    assertEquals(3, node.actions(Action.Start.class).size());
  }

  @ParameterizedTest
  @MethodSource("kindsWithAProcess")
  void theFirstRestartDoesNotWaitEvenSoonAfterTheStart(ServiceType kind) {
    Service web = Plans.service("web", kind, Plans.monitor(REQUEST));
    LoopHarness node = LoopHarness.active(ThresholdTest.keepingTrying(Plans.of("1", 1, web)));
    node.done.clear();

    node.wrongChecks.add(REQUEST);
    node.run(Duration.ofSeconds(20));

    assertEquals(RESTART, node.steps());
  }

  @Test
  void aServiceWhoseExitNobodyWouldSeeDoesNotWait() {
    LoopHarness node =
        overloaded(new ServiceType.Command(List.of("start"), List.of("stop"), List.of("check")));

    node.run(Duration.ofMinutes(1));

    assertTrue(node.steps().startsWith(RESTART), node.steps());
  }

  @Test
  void theHeartbeatSaysWhenTheRestartComes() {
    LoopHarness node = overloaded(UNIT);
    node.run(Duration.ofSeconds(10));
    Beat beat = node.lastBeat();

    node.run(Duration.ofMinutes(3));

    assertEquals(
        beat.uptime().plus(beat.timeUntilRestart("web").orElseThrow()).toSeconds(),
        node.times(Action.Stop.class).getFirst().plusNanos(LoopHarness.START_NANOS).toSeconds());
  }

  @Test
  void theExitOfItsProcessEndsTheWait() {
    LoopHarness node = overloaded(PROCESS);

    node.crash("web");
    node.run(Duration.ofMillis(100));

    assertEquals(RESTART, node.steps());
  }

  @Test
  void theDeathOfItsUnitEndsTheWait() {
    LoopHarness node = overloaded(UNIT);
    node.answeredElsewhere.add(WORKERS);

    node.service("web").runs = false;
    node.feed(new Event.WentDown(node.service("web").instance));
    node.run(Duration.ofMillis(100));

    assertEquals(RESTART, node.steps());
  }

  @Test
  void aMonitorThatFindsNoProcessEndsTheWait() {
    LoopHarness node = overloaded(UNIT);

    node.wrongChecks.add(WORKERS);
    node.run(Duration.ofSeconds(3));

    assertEquals(RESTART, node.steps());
  }

  @Test
  void aCleanupEndsTheWait() {
    LoopHarness node = overloaded(UNIT);

    node.order(1, Role.ACTIVE, Map.of("web", node.savedFailures("web").failures()));
    node.run(Duration.ofSeconds(3));

    assertEquals(RESTART, node.steps());
  }

  @ParameterizedTest
  @CsvSource({"55, 0", "65, 1"})
  void onlyAWholeHealthyMinuteEndsTheWait(int healthySeconds, int restarts) {
    LoopHarness node = overloaded(UNIT);
    node.wrongChecks.clear();
    node.run(Duration.ofSeconds(healthySeconds));

    node.wrongChecks.add(REQUEST);
    node.run(Duration.ofSeconds(40));

    assertEquals(restarts, node.actions(Action.Start.class).size());
  }

  @Test
  void aMoveDoesNotWait() {
    LoopHarness node = overloaded(UNIT);

    node.order(2, Role.BACKUP);
    node.run(Duration.ofSeconds(3));

    assertEquals("stop web", node.steps());
  }
}
