package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how on-fail actions are reported to the controller. */
class OnFailActionTest {

  private static final TaskResult BAD = TaskResult.Failed.of("status 500");
  private static final Service DB = Plans.process("db", List.of("db"), Plans.http());

  private static Plan plan(OnFail onFail) {
    return Plans.of("1", DB, Plans.process("web", List.of("web"), Plans.http(onFail)));
  }

  @ParameterizedTest
  @EnumSource(
      value = OnFail.class,
      names = {"STOP", "BLOCK", "STANDBY"})
  void reportsOnFailActionUntilCleanup(OnFail onFail) {
    LoopHarness world = LoopHarness.active(plan(onFail));
    world.service("web").health = BAD;
    world.run(Duration.ofSeconds(5));
    assertEquals(new OnFailAction(onFail, 1), world.report("web").onFailAction());

    world.service("web").health = TaskResult.OK;
    world.order(1, Role.ACTIVE, Map.of("web", 1L));
    world.run(Duration.ofSeconds(5));

    assertNull(world.report("web").onFailAction());
  }

  @ParameterizedTest
  @EnumSource(
      value = OnFail.class,
      names = {"RESTART", "IGNORE"})
  void doesNotReportImmediateActions(OnFail onFail) {
    LoopHarness world = LoopHarness.active(plan(onFail));
    world.service("web").health = BAD;

    world.run(Duration.ofSeconds(5));

    assertNull(world.report("web").onFailAction());
  }

  @Test
  void reportsOnFailActionAfterBeaconRestart() {
    LoopHarness world = LoopHarness.active(plan(OnFail.STANDBY));
    world.service("web").health = BAD;
    world.run(Duration.ofSeconds(5));

    world.restartBeacon();
    world.run(Duration.ofSeconds(5));

    assertEquals(new OnFailAction(OnFail.STANDBY, 1), world.report("web").onFailAction());
  }
}
