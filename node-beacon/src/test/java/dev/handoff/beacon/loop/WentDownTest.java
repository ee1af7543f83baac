package dev.handoff.beacon.loop;

import static dev.handoff.beacon.Plans.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests a systemd service that is reported down. */
class WentDownTest {

  private static final Service UNIT = unit(OnFail.RESTART, null);

  private static Service unit(OnFail onFail, @Nullable Duration delay) {
    Duration interval = Duration.ofSeconds(30);
    Duration timeout = Duration.ofSeconds(2);
    return service(
        "web",
        new ServiceType.Systemd("web"),
        new Monitor(new Check.Own(), interval, timeout, onFail, delay, null));
  }

  private static LoopHarness active(Service service) {
    LoopHarness world = LoopHarness.active(Plans.of("1", service));
    world.done.clear();
    return world;
  }

  @Test
  void runsMonitorImmediately() {
    LoopHarness world = active(UNIT);

    down(world);
    world.run(Duration.ofMillis(100));

    assertEquals("stop web, start web", world.steps());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void passingMonitorOverridesReport() {
    LoopHarness world = active(UNIT);

    world.feed(new Event.WentDown(world.service("web").instance));
    world.run(Duration.ofSeconds(1));

    assertEquals("", world.steps());
    assertEquals(1, world.actions(Action.RunMonitor.class).size());
    assertEquals(State.RUNNING, world.report("web").state());
  }

  @Test
  void itsMonitorDecidesWhatFollows() {
    LoopHarness world = active(unit(OnFail.IGNORE, null));

    down(world);
    world.run(Duration.ofSeconds(1));

    assertEquals("", world.steps());
  }

  @Test
  void repeatsCheckInFlight() {
    LoopHarness world = active(UNIT);
    world.service("web").monitorDelay = Duration.ofMillis(500);
    world.run(Duration.ofSeconds(28));
    assertEquals(1, world.actions(Action.RunMonitor.class).size());
    assertEquals("", world.steps());
    world.service("web").monitorDelay = LoopHarness.STEP;
    long asked = world.actions(Action.RunMonitor.class).getLast().task();

    world.feed(new Event.WentDown(world.service("web").instance));
    world.service("web").runs = false;
    world.feed(new Event.Monitored(asked, TaskResult.OK));
    world.run(Duration.ofMillis(100));

    assertEquals("stop web, start web", world.steps());
  }

  @Test
  void ignoresEarlierInstance() {
    LoopHarness world = active(UNIT);
    long former = world.service("web").instance;
    down(world);
    world.run(Duration.ofSeconds(1));
    world.done.clear();

    world.feed(new Event.WentDown(former));
    world.run(Duration.ofMillis(100));

    assertEquals(0, world.actions(Action.RunMonitor.class).size());
  }

  @Test
  void aMonitorThatStillWaitsGoesOnWaiting() {
    LoopHarness world = active(unit(OnFail.RESTART, Duration.ofSeconds(10)));

    down(world);
    world.run(Duration.ofSeconds(1));

    assertEquals(0, world.actions(Action.RunMonitor.class).size());
  }

  @Test
  void aDeadUnitHasFailedAlthoughItsMonitorPasses() {
    LoopHarness world = checkedElsewhere(OnFail.RESTART);

    down(world);
    world.run(Duration.ofMillis(100));

    assertEquals("stop web, start web", world.steps());
    assertEquals(1, world.report("web").failures());
  }

  @Test
  void aDeadUnitGetsTheReactionOfItsMonitor() {
    LoopHarness world = checkedElsewhere(OnFail.BLOCK);

    down(world);
    world.run(Duration.ofSeconds(3));

    assertEquals("", world.steps());
    assertEquals(State.FAILED, world.report("web").state());
  }

  @Test
  void systemdIsAskedOnlyOnceIfTheUnitIsActive() {
    LoopHarness world = checkedElsewhere(OnFail.RESTART);

    world.feed(new Event.WentDown(world.service("web").instance));
    world.run(Duration.ofMinutes(1));

    assertEquals("", world.steps());
    assertEquals(
        1,
        world.actions(Action.RunMonitor.class).stream()
            .filter(run -> run.target() instanceof MonitorTarget.LocalService)
            .filter(run -> run.monitor().check() instanceof Check.Own)
            .count());
  }

  @Test
  void aUnitThatStaysDownAfterAnExcusedRestartHasFailed() {
    LoopHarness world = checkedElsewhere(OnFail.RESTART);
    world.service("web").down = new TaskResult.Unknown("is being restarted outside the cluster");
    down(world);
    world.run(Duration.ofSeconds(15));
    String meanwhile = world.steps();

    world.service("web").down = TaskResult.Failed.of("unit is failed");
    world.run(Duration.ofSeconds(10));

    assertEquals("", meanwhile);
    assertEquals("stop web, start web", world.steps());
  }

  @Test
  void aReportThatOvertakesTheEndOfTheStartIsNotLost() {
    LoopHarness world = checkedElsewhere(OnFail.RESTART);
    world.service("web").startDelay = Duration.ofSeconds(1);
    down(world);
    world.run(Duration.ofMillis(500));

    down(world);
    world.run(Duration.ofSeconds(3));

    assertNotEquals(State.RUNNING, world.report("web").state());
  }

  /** Returns a node whose unit has only a monitor that another host answers. */
  private static LoopHarness checkedElsewhere(OnFail onFail) {
    Check farHost = Check.Tcp.connectOnly("10.8.0.200", 80);
    Duration interval = Duration.ofSeconds(2);
    LoopHarness world =
        active(
            service(
                "web",
                new ServiceType.Systemd("web"),
                Monitor.immediate(farHost, interval, interval, onFail)));
    world.answeredElsewhere.add(farHost);
    return world;
  }

  private static void down(LoopHarness world) {
    world.service("web").runs = false;
    world.feed(new Event.WentDown(world.service("web").instance));
  }
}
