package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The beacon only monitors an external service. */
class ExternalServiceTest {
  private static final TaskResult BAD = TaskResult.Failed.of("status 503");
  private static final Duration A_WHILE = Duration.ofSeconds(30);
  private static final Service DB =
      Plans.everywhere(Plans.service("db", new ServiceType.External(), Plans.http()));

  private static LoopHarness failing() {
    LoopHarness world = LoopHarness.active(Plans.of("1", DB));
    world.service("db").health = BAD;
    world.run(A_WHILE);
    return world;
  }

  @Test
  void anOutageIsOneFailure() {
    assertEquals(1, failing().report("db").failures());
  }

  @Test
  void theNextOutageIsAnotherFailure() {
    LoopHarness world = failing();
    world.service("db").health = TaskResult.OK;
    world.run(A_WHILE);
    world.service("db").health = BAD;
    world.run(A_WHILE);

    assertEquals(2, world.report("db").failures());
  }

  @Test
  void anOutageThatOutlastsACleanupCountsOnceMore() {
    LoopHarness world = failing();
    world.order(1, Role.ACTIVE, Map.of("db", 1L));
    world.run(A_WHILE);

    assertEquals(2, world.report("db").failures());
  }

  @Test
  void aRestartOfTheBeaconLeavesTheServicesAfterItRunning() {
    LoopHarness world = LoopHarness.active(Plans.of("1", DB, Plans.process("web", List.of("web"))));
    world.service("db").runs = false; // What the inspection of an external service always finds.
    world.done.clear();

    world.restartBeacon();
    world.run(A_WHILE);

    assertEquals("start db", world.steps());
  }

  @Test
  void aFailingCheckIsRepeatedWithGrowingPausesWhenTheBeaconStarts() {
    LoopHarness world = restartedWhileFailing(Plans.everywhere(checkedOnceAMinute()));

    world.run(A_WHILE);

    assertEquals(4, world.actions(Action.RunMonitor.class).size()); // After 0, 2, 6 and 8 s.
    assertEquals(1, world.report("db").failures());
  }

  @Test
  void oneFailedCheckAtTheStartOfTheBeaconIsNoFailure() {
    LoopHarness world = restartedWhileFailing(Plans.everywhere(checkedOnceAMinute()));

    world.service("db").health = TaskResult.OK;
    world.run(A_WHILE);

    assertEquals(0, world.report("db").failures());
  }

  @Test
  void aServiceThatComesUpLateInItsStartTimeoutHasNotFailed() {
    LoopHarness world = restartedWhileFailing(Plans.everywhere(checkedOnceAMinute()));
    world.run(Duration.ofSeconds(6));

    world.service("db").health = TaskResult.OK;
    world.run(A_WHILE);

    assertEquals(0, world.report("db").failures());
  }

  @Test
  void aServiceThatRunsOnlyOnTheOwnerIsPolled() {
    LoopHarness world = restartedWhileFailing(checkedOnceAMinute());

    world.service("db").health = TaskResult.OK;
    world.run(Duration.ofMillis(500));

    assertEquals("ACTIVE 1", world.progress());
  }

  private static Service checkedOnceAMinute() {
    var check = new Monitor.Check.Command(List.of("costly"));
    return Plans.service(
        "db",
        new ServiceType.External(),
        Monitor.immediate(
            check, Duration.ofMinutes(1), Duration.ofSeconds(2), Monitor.OnFail.RESTART));
  }

  private static LoopHarness restartedWhileFailing(Service service) {
    LoopHarness world = LoopHarness.active(Plans.of("1", service));
    world.service("db").health = BAD;
    world.service("db").runs = false; // What the inspection of an external service always finds.
    world.done.clear();
    world.restartBeacon();
    world.run(Duration.ofSeconds(1));
    return world;
  }
}
