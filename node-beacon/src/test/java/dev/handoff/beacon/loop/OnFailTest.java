package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a monitor's on-fail actions. */
class OnFailTest {

  private static final TaskResult.Failed BAD = TaskResult.Failed.of("status 500");
  private static final Service DB = process("db", List.of("db"), Plans.http());

  @Test
  void ignoresAFailureThatIsToBeIgnored() {
    LoopHarness world = LoopHarness.active(withOnFail(OnFail.IGNORE));
    world.service("web").health = BAD;

    world.run(Duration.ofSeconds(12));

    assertEquals("start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
    assertEquals(
        ResourceReport.basic("web", State.FAILED, 0, "status 500 at http://127.0.0.1/"),
        world.report("web"));
  }

  @Test
  void keepsAServiceStoppedThatIsToStayStopped() {
    LoopHarness world =
        LoopHarness.active(Plans.of("1", DB, process("web", List.of(), onFail(OnFail.STOP))));
    world.service("web").health = BAD;
    world.run(Duration.ofSeconds(60));
    world.service("web").health = TaskResult.OK;
    assertEquals("start db, start web, stop web", world.steps());
    assertEquals("FAILED 1", world.progress());
    assertEquals(1, world.report("web").failures());

    world.order(1, Role.ACTIVE, Map.of("web", 1L));
    world.run(Duration.ofSeconds(2));

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void keepsAServiceStoppedAcrossARestartOfTheBeacon() {
    LoopHarness world = LoopHarness.active(withOnFail(OnFail.STOP));
    world.service("web").health = BAD;
    world.run(Duration.ofSeconds(10));
    world.service("web").health = TaskResult.OK;
    world.restartBeacon();

    world.run(Duration.ofSeconds(10));

    assertEquals("start web, stop web", world.steps());
    assertEquals("FAILED 1", world.progress());
  }

  @Test
  void touchesNothingOfABlockedGroup() {
    LoopHarness world =
        LoopHarness.active(Plans.of("1", DB, process("web", List.of(), onFail(OnFail.BLOCK))));
    world.service("web").health = BAD;
    world.run(Duration.ofSeconds(10));
    world.done.clear();

    world.crash("db");
    world.order(2, Role.BACKUP);
    world.run(Duration.ofSeconds(10));

    assertEquals("", world.steps());
    assertEquals("STOP_FAILED 2", world.progress());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void recoversABlockedServiceAfterACleanup() {
    Service web = process("web", List.of(), own(OnFail.BLOCK));
    LoopHarness world = LoopHarness.active(Plans.of("1", web));
    world.crash("web");
    world.run(Duration.ofSeconds(3));
    assertEquals("start web", world.steps());
    assertEquals(State.FAILED, world.report("web").state());

    world.order(1, Role.ACTIVE, Map.of("web", 1L));
    world.run(Duration.ofSeconds(3));

    assertEquals("start web, stop web, start web", world.steps());
    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void stopsABlockedServiceOnceIfAnotherOrderArrivesDuringTheStop() {
    Service web = process("web", List.of(), own(OnFail.BLOCK));
    LoopHarness world = LoopHarness.active(Plans.of("1", web));
    world.service("web").stopDelay = web.stopTimeout().minusMillis(100);
    world.crash("web");
    world.run(Duration.ofSeconds(3));

    for (int epoch = 1; epoch <= 2; epoch++) {
      world.order(epoch, Role.ACTIVE, Map.of("web", 1L));
      world.run(Duration.ofSeconds(2));
    }
    world.run(Duration.ofSeconds(10));

    assertEquals("start web, stop web, start web", world.steps());
    assertEquals("ACTIVE 2", world.progress());
  }

  @Test
  void givesTheGroupUpWhenTheNodeShouldBeOnStandbyAfterAFailure() {
    LoopHarness world =
        LoopHarness.active(Plans.of("1", DB, process("web", List.of(), onFail(OnFail.STANDBY))));
    world.service("web").health = BAD;

    world.run(Duration.ofSeconds(10));

    assertEquals("start db, start web, stop web, stop db", world.steps());
    assertEquals("FAILED 1", world.progress());
  }

  private static Plan withOnFail(OnFail onFail) {
    return Plans.of("1", process("web", List.of("web"), onFail(onFail)));
  }

  private static Monitor onFail(OnFail onFail) {
    return Plans.http(onFail);
  }

  private static Monitor own(OnFail onFail) {
    return Monitor.immediate(new Check.Own(), Duration.ofSeconds(5), Duration.ofSeconds(2), onFail);
  }
}
