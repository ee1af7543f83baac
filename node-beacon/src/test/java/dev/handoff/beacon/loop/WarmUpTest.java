package dev.handoff.beacon.loop;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.Unproven;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new beacon finds a service that does not answer yet. Its start timeout is 10 s. */
class WarmUpTest {

  private static final Service DB = unit(Plans.http());
  private static final Service WEB = Plans.process("web", List.of("web"));

  private static Service unit(Monitor monitor) {
    return Plans.service("db", new ServiceType.Systemd("db"), monitor);
  }

  private static LoopHarness found(@Nullable Duration age, Service... services) {
    LoopHarness world = LoopHarness.active(Plans.of("1", services));
    world.service("db").age = age;
    world.service("db").health = TaskResult.Failed.of("connection refused");
    world.service("web").runs = false;
    world.done.clear();
    world.restartBeacon();
    return world;
  }

  @Test
  void itIsReportedAsStartingForTheRestOfItsStartTimeout() {
    LoopHarness world = found(ofSeconds(2), DB);

    world.run(ofSeconds(7));

    assertEquals("", world.steps());
    assertEquals(State.STARTING, world.report("db").state());
    assertEquals("STARTING 1", world.progress());
  }

  @Test
  void itIsReportedAsRunningUntilACheckHasFailed() {
    LoopHarness world = found(ofSeconds(2), DB);
    world.service("db").monitorDelay = Duration.ofMillis(1900);

    world.run(Duration.ofMillis(1500));

    assertEquals(State.RUNNING, world.report("db").state());
  }

  @Test
  void itsFirstAnswerIsReportedAtOnce() {
    LoopHarness world = found(ofSeconds(2), DB);
    world.run(ofSeconds(2));

    world.service("db").health = TaskResult.OK;
    world.run(Duration.ofMillis(500));

    assertEquals("ACTIVE 1", world.progress());
  }

  @Test
  void theServicesAfterItWaitForItsFirstAnswer() {
    LoopHarness world = found(ofSeconds(2), DB, WEB);
    world.run(ofSeconds(5));
    assertEquals("", world.steps());

    world.service("db").health = TaskResult.OK;
    world.run(ofSeconds(1));

    assertEquals("start web", world.steps());
  }

  @Test
  void theEndOfItsStartTimeoutIsAnOrdinaryFailure() {
    LoopHarness world = found(ofSeconds(6), DB);

    world.run(ofSeconds(6));

    assertEquals(1, world.report("db").failures());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(longs = {10, 3600})
  void anOlderServiceOrOneOfUnknownAgeGetsNoExtraTime(@Nullable Long seconds) {
    LoopHarness world = found(seconds == null ? null : ofSeconds(seconds), DB);

    world.run(ofSeconds(2));

    assertEquals(1, world.report("db").failures());
  }

  @Test
  void aSlowCheckOfAHealthyServiceMayOutlastTheStartTimeout() {
    LoopHarness world = found(Duration.ofMillis(9900), DB);
    world.service("db").health = TaskResult.OK;
    world.service("db").monitorDelay = ofSeconds(1);

    world.run(ofSeconds(5));

    assertEquals(0, world.report("db").failures());
  }

  @Test
  void aFailureAfterItsFirstAnswerCounts() {
    LoopHarness world = found(Duration.ZERO, DB);
    TaskResult refused = world.service("db").health;
    world.service("db").health = TaskResult.OK;
    world.run(ofSeconds(1));

    world.service("db").health = refused;
    world.run(ofSeconds(6));

    assertEquals(1, world.report("db").failures());
  }

  @Test
  void aCrashCountsAtOnce() {
    LoopHarness world = found(Duration.ZERO, DB);
    world.run(ofSeconds(1));

    world.service("db").runs = false;
    world.feed(new Event.WentDown(world.service("db").instance));
    world.run(ofSeconds(2));

    assertEquals(1, world.report("db").failures());
  }

  @Test
  void aMonitorWithOnFailIgnoreNeverStopsIt() {
    LoopHarness world = found(ofSeconds(2), unit(Plans.http(OnFail.IGNORE)));

    world.run(ofSeconds(30));

    assertEquals("", world.steps());
  }

  /** The controller adopts a service at its first start only if it is not reported as starting. */
  @Test
  void aMonitorThatHasNeverPassedAnywhereIsReportedAtOnce() {
    LoopHarness world = foundWithUnprovenMonitor();

    assertEquals(State.UNKNOWN, world.report("db").state());
  }

  @Test
  void aMonitorThatFirstPassesOnAnotherNodeGetsTheRestOfTheTime() {
    LoopHarness world = foundWithUnprovenMonitor();

    world.plan = Plans.of("3", DB);
    world.order(1, Role.ACTIVE);
    world.run(ofSeconds(5));

    assertEquals("", world.steps());
    assertEquals(State.STARTING, world.report("db").state());
  }

  private static LoopHarness foundWithUnprovenMonitor() {
    LoopHarness world = LoopHarness.active(Plans.of("1", DB));
    world.plan = Plans.of("2", DB).withUnproven(List.of(new Unproven("db", List.of(0), false)));
    world.order(1, Role.ACTIVE);
    world.run(ofSeconds(2));
    world.service("db").age = Duration.ZERO;
    world.service("db").health = TaskResult.Failed.of("connection refused");
    world.done.clear();
    world.restartBeacon();
    world.run(ofSeconds(2));
    return world;
  }

  @Test
  void aChangedMonitorGetsTheRestOfTheTime() {
    LoopHarness world = found(Duration.ZERO, DB);
    world.run(ofSeconds(2));

    world.plan = Plans.of("2", unit(Plans.monitor(new Monitor.Check.Command(List.of("ask")))));
    world.order(1, Role.ACTIVE);
    world.run(ofSeconds(6));

    assertEquals("", world.steps());
  }
}
