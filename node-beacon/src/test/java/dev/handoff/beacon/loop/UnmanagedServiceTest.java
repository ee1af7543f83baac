package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An unmanaged service stays monitored, so management resumes with what a person has left. */
class UnmanagedServiceTest {

  private static final Service UNIT =
      Plans.service("web", new ServiceType.Systemd("web"), Plans.http());

  @Test
  void aServiceThatWasStoppedAndStartedIsNotRestarted() {
    LoopHarness node = leaveAlone(UNIT);
    setRunning(node, false);
    setRunning(node, true);

    manage(node, UNIT);

    assertEquals("", node.steps());
  }

  @Test
  void aStoppedServiceIsReportedAsStopped() {
    LoopHarness node = leaveAlone(UNIT);

    setRunning(node, false);

    assertEquals(ResourceReport.State.STOPPED, node.report("web").state());
  }

  @Test
  void aHungServiceIsRestartedAsSoonAsItIsManaged() {
    LoopHarness node = leaveAlone(UNIT);
    node.service("web").health = TaskResult.Failed.of("no answer");
    node.run(Duration.ofMinutes(1));

    manage(node, UNIT);

    assertEquals("stop web, start web", node.steps());
  }

  @Test
  void aCommandWhoseMonitorFailedIsStoppedBeforeItsStart() {
    Service script =
        Plans.service(
            "web",
            new ServiceType.Command(List.of("up"), List.of("down"), List.of("check")),
            Plans.http());
    LoopHarness node = leaveAlone(script);
    setRunning(node, false);

    manage(node, script);

    assertEquals("stop web, start web", node.steps());
  }

  @Test
  void aNewPlanIsReportedAsProvingUntilTheServiceIsInspected() {
    LoopHarness node = leaveAlone(UNIT);
    node.service("web").inspectionDelay = Duration.ofSeconds(5);

    send(node, Plans.of("3", "web", Plans::watched, UNIT));
    boolean provingAtFirst = node.report("web").proving();
    node.run(Duration.ofSeconds(5));

    assertEquals(List.of(true, false), List.of(provingAtFirst, node.report("web").proving()));
  }

  private static LoopHarness leaveAlone(Service service) {
    LoopHarness node = LoopHarness.active(Plans.of("1", service));
    send(node, Plans.of("2", "web", Plans::watched, service));
    node.done.clear();
    return node;
  }

  private static void manage(LoopHarness node, Service service) {
    send(node, Plans.of("1", service));
  }

  private static void send(LoopHarness node, Plan plan) {
    node.plan = plan;
    node.order(1, Role.ACTIVE);
    node.run(Duration.ofSeconds(3));
  }

  private static void setRunning(LoopHarness node, boolean runs) {
    node.service("web").runs = runs;
    node.run(Duration.ofSeconds(45));
  }
}
