package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The owner has had a failure, and an operator has cleaned it up. */
final class OldFailureTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [/bin/httpd], migration-threshold: 1}
      """;

  @BeforeEach
  void failsOnceOnTheOwner() {
    start(SPEC);
    fault("a", FaultKind.SERVICE_CRASH).run();
    operate(new OperatorCommand.Cleanup("web", null));
    operate(TestRecords.move("web", "a", null));
    pass(Duration.ofMinutes(1));
    operate(new OperatorCommand.Clear("web", null));
  }

  private void destroyAndApply() {
    operate(new OperatorCommand.Destroy(new DeletionPolicy.Keep()));
    pass(Duration.ofSeconds(30));
    apply(SPEC);
  }

  @Test
  void itStaysForgottenWhenTheClusterIsCreatedAgain() {
    destroyAndApply();

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(1, events(ClusterEvent.ResourceFailed.class).size());
  }

  @Test
  void itStaysForgottenWhenARenameIsRolledBack() {
    apply(SPEC.replace("httpd:", "shop:"));
    pass(Duration.ofMinutes(1));

    apply(SPEC);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(1, events(ClusterEvent.ResourceFailed.class).size());
  }

  @Test
  void aNewFailureCountsAndOutlastsARestartOfTheBeacon() {
    destroyAndApply();
    pass(Duration.ofMinutes(1));
    fault("a", FaultKind.SERVICE_CRASH).run();

    begin("a", FaultKind.BEACON_CRASH).run();

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(1, record().node("a").failures("httpd").count());
  }
}
