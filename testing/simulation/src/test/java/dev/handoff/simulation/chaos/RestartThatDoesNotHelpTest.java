package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After the restart of a live process, the monitors get a third of {@code start-timeout}. All other
 * starts keep their time.
 */
final class RestartThatDoesNotHelpTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      link: {}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}}
      """;

  /** How long a slow application fails its monitor after its process has been created. */
  private static final Duration WARM_UP = Duration.ofSeconds(45);

  private final List<String> starts = new ArrayList<>();
  private boolean isSlow;

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged(_, String node, _, boolean runs) && runs) {
      starts.add(node);
      if (isSlow) {
        queue.after(0, () -> queue.after(WARM_UP, begin(node, FaultKind.SHARED_DEPENDENCY)));
      }
    }
  }

  /** Starts the cluster, and makes each later start of the service slow. */
  private void startSlowApplication(String spec) {
    start(spec);
    starts.clear();
    isSlow = true;
  }

  private List<String> failedStarts() {
    return events(ClusterEvent.ResourceFailed.class).stream()
        .filter(failure -> failure.failCount() >= ResourceReport.FATAL)
        .map(failure -> Objects.requireNonNull(failure.detail()))
        .toList();
  }

  @Test
  void theBackupServesWithinAMinute() {
    start(SPEC);

    begin("a", FaultKind.SERVICE_AILS);
    pass(Duration.ofSeconds(60));

    assertEquals("b", record().group("web").owner());
    assertTrue(isServed());
  }

  @ParameterizedTest
  @CsvSource({
    "60s, not up within 20s of its restart:",
    "30s, not up within 20s of its restart:",
    "150s, not up within 50s of its restart:",
    "20s, not up within its start-timeout of 20s:"
  })
  void theMessageGivesTheTimeThatApplied(String startTimeout, String message) {
    start(SPEC.replace("monitor:", "start-timeout: " + startTimeout + ", monitor:"));

    fault("a", FaultKind.SERVICE_AILS);

    assertTrue(failedStarts().getFirst().startsWith(message), failedStarts()::toString);
  }

  @Test
  void aSlowApplicationKeepsItsTimeAfterACrash() {
    startSlowApplication(SPEC);

    fault("a", FaultKind.SERVICE_CRASH);

    assertEquals(List.of("a"), starts);
  }

  @Test
  void aSlowApplicationKeepsItsTimeAtAMoveToANodeWhereItHasHung() {
    start(SPEC);
    fault("a", FaultKind.SERVICE_FAILS).run();
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(2));
    isSlow = true;

    operate(TestRecords.move("web", "a", null));

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(List.of(), failedStarts());
  }

  @Test
  void aSlowApplicationIsLeftToPassOnTheLastNode() {
    startSlowApplication(SPEC);
    operate(TestRecords.standby("b"));

    fault("a", FaultKind.SERVICE_FAILS);

    assertEquals(List.of("a"), starts);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"when-all-fail: stop", "migration-threshold: 0", "start-failure-is-fatal: false"})
  void aSlowApplicationKeepsItsTimeIfAFailedStartWouldNotLeaveItRunning(String setting) {
    startSlowApplication(SPEC + "defaults: {" + setting + "}");

    fault("a", FaultKind.SERVICE_FAILS);

    assertEquals(List.of("a"), starts);
  }

  @Test
  void aSlowApplicationKeepsItsTimeOnABackup() {
    apply(boot(SPEC.replace("monitor:", "runs: everywhere, monitor:")));
    pass(Duration.ofMinutes(2));
    isSlow = true;

    fault("a".equals(record().group("web").owner()) ? "b" : "a", FaultKind.SERVICE_FAILS);

    assertEquals(List.of(), failedStarts());
  }

  @Test
  void anApplicationThatIsKnownToBeSlowKeepsItsTime() {
    isSlow = true;
    start(SPEC);
    starts.clear();

    fault("a", FaultKind.SERVICE_FAILS);

    assertEquals(List.of("a"), starts);
    assertEquals(List.of(), failedStarts());
  }
}
