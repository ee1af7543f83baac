package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** That a backup is off postpones {@code cannot-fail-over} only until the backup has returned. */
final class RebootedBackupTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      link: {}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, runs: everywhere, start-timeout: 3m}
      """;

  /** Starts the cluster, shuts b down for two minutes, and returns what boots it again. */
  private Runnable shutDownBackup() {
    apply(boot(SPEC));
    pass(Duration.ofMinutes(2));
    return fault("b", FaultKind.NODE_LEAVE);
  }

  private long warnings() {
    return events(ClusterEvent.WarningRaised.class).stream()
        .filter(raised -> raised.warning().kind() == WarningKind.CANNOT_FAIL_OVER)
        .count();
  }

  @Test
  void aBackupThatReturnsBrokenIsReportedLikeAnyOther() {
    Runnable boot = shutDownBackup();
    begin("b", FaultKind.START_FAILS);

    boot.run();

    pass(Duration.ofSeconds(45));
    assertEquals(0, warnings());
    pass(Duration.ofSeconds(90));
    assertEquals(1, warnings());
  }

  @Test
  void aBackupThatStartsSlowlyIsNotReported() {
    Runnable boot = shutDownBackup();
    Objects.requireNonNull(machines.get("b"))
        .setStartTime(
            record().spec().groups().getFirst().services().getFirst(), Duration.ofSeconds(150));

    boot.run();
    pass(Duration.ofMinutes(20));

    assertEquals(0, warnings());
  }
}
