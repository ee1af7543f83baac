package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.http;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A service's options override those of its group. */
class ResourceOptionsTest {

  private static final Service DB = Plans.process("db", List.of("db"), http());
  private static final Service WEB = Plans.process("web", List.of("web"), http());

  @Test
  void givesUpAtTheServicesOwnThreshold() {
    LoopHarness world = LoopHarness.active(Plans.of("1", "web", Plans.threshold(1), DB, WEB));

    world.crash("web");
    world.run(Duration.ofSeconds(2));

    assertEquals("FAILED 1", world.progress());
  }

  @Test
  void givesUpOnlyAnOptionalServiceAtItsThreshold() {
    UnaryOperator<ResourceOptions> optional =
        o -> Plans.threshold(1).apply(new ResourceOptions(o.meta(), o.targetRole(), true, false));
    LoopHarness world = LoopHarness.active(Plans.of("1", "web", optional, DB, WEB));
    world.done.clear();

    world.crash("web");
    world.run(Duration.ofMinutes(1));

    assertEquals("stop web", world.steps());
  }

  @Test
  void aRestartThatAStuckOptionalServiceBlocksCountsAsAFailedStart() {
    UnaryOperator<ResourceOptions> optional =
        o -> new ResourceOptions(o.meta(), o.targetRole(), true, false);
    LoopHarness world = LoopHarness.active(Plans.of("1", "web", optional, DB, WEB));
    world.service("web").immortal = true;
    world.order(1, Role.ACTIVE, Map.of(), List.of("web"));
    world.run(Duration.ofMinutes(1));
    assertEquals(0, world.report("db").failures());

    world.crash("db");
    world.run(Duration.ofSeconds(30));

    assertTrue(world.report("db").failures() >= ResourceReport.FATAL);
  }

  @Test
  void goesOnBelowTheServicesOwnThreshold() {
    LoopHarness world = LoopHarness.active(Plans.of("1", "web", Plans.threshold(9), DB, WEB));

    for (int failure = 0; failure < 4; failure++) {
      world.crash("web");
      world.run(Duration.ofSeconds(20));
    }

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void neitherStartsNorStopsUnmanagedService() {
    LoopHarness world = new LoopHarness();
    world.service("web").runs = true;
    world.plan = Plans.of("1", "web", Plans::watched, DB, WEB);
    world.order(1, Role.BACKUP);
    world.run(Duration.ofSeconds(3));

    world.crash("web");
    world.order(2, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));

    assertEquals("start db", world.steps());
  }

  @Test
  void keepsDependenciesOfUnmanagedServiceRunning() {
    LoopHarness world = LoopHarness.active(Plans.of("1", DB, WEB));
    world.done.clear();
    world.plan = Plans.of("2", "web", Plans::watched, DB, WEB);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));
    world.order(2, Role.BACKUP);

    world.run(Duration.ofSeconds(5));

    assertEquals("", world.steps());
  }
}
