package dev.handoff.beacon.loop;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A monitor that asks every 10 s, and every second after a failure, with {@code fall: 3}. */
class FallTest {

  private static final Monitor MONITOR =
      new Monitor(
          Monitor.Check.Tcp.connectOnly("localhost", 80),
          Duration.ofSeconds(10),
          Duration.ofSeconds(1),
          Monitor.OnFail.RESTART,
          null,
          new Monitor.Retry(3, Duration.ofSeconds(1)));

  private final LoopHarness world =
      LoopHarness.active(
          Plans.of("1", Plans.service("web", new ServiceType.Systemd("web"), MONITOR)));

  @Test
  void shortFailuresNeverCount() {
    for (int i = 0; i < 50; i++) {
      failFor(Duration.ofMillis(1500));
      world.run(Duration.ofMillis(1700));
    }

    assertEquals("start web", world.steps());
    assertEquals(0, world.report("web").failures());
  }

  @Test
  void thirdFailureInARowRestartsTheService() {
    failFor(Duration.ofSeconds(10 + 2));

    world.run(Duration.ofSeconds(5));

    assertEquals(1, world.report("web").failures());
  }

  @Test
  void aBeaconThatKeepsCrashingStillCountsToThree() {
    world.service("web").health = TaskResult.Failed.of("status 503");

    for (int i = 0; i < 3; i++) {
      assertEquals(0, world.report("web").failures());
      restartBeaconForOneCheck();
    }

    assertEquals(1, world.report("web").failures());
    assertEquals(1, requireNonNull(world.report("web").failingFor()).toSeconds());
  }

  @Test
  void aPassedCheckEndsTheCountAcrossRestartsToo() {
    for (int i = 0; i < 9; i++) {
      world.service("web").health = i % 3 == 2 ? TaskResult.OK : TaskResult.Failed.of("status 503");
      restartBeaconForOneCheck();
    }

    assertEquals(0, world.report("web").failures());
  }

  private void restartBeaconForOneCheck() {
    world.restartBeacon();
    world.run(Duration.ofMillis(700));
  }

  private void failFor(Duration time) {
    world.service("web").health = TaskResult.Failed.of("status 503");
    world.run(time);
    world.service("web").health = TaskResult.OK;
  }
}
