package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A program may answer from outside long after its monitors pass. It gets its {@code start-timeout}
 * for that after every start. A firewall rule stands in for the warm-up.
 */
final class OutsideWarmUpTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      link: {}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          outside-check: {tcp: 80, on-fail: move}
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80, interval: 2s}}
      """;

  private static final Duration WARM_UP = Duration.ofSeconds(45);

  private List<String> owners() {
    return events(ClusterEvent.OwnerChanged.class).stream()
        .map(ClusterEvent.OwnerChanged::to)
        .toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVICE_CRASH", "FOREIGN_RESTART"})
  void anOwnerThatHasPassedKeepsTheGroupWhileItsRestartedServiceWarmsUp(FaultKind restart) {
    start(SPEC);

    begin("a", restart).run();
    queue.after(WARM_UP, begin("a", FaultKind.DROPS_CLIENTS));
    pass(Duration.ofMinutes(5));

    assertEquals(List.of("a"), owners());
  }

  @Test
  void anOwnerThatHasYetToPassKeepsTheGroupWhileItsRestartedServiceWarmsUp() {
    start(SPEC);
    Runnable powerOn = fault("a", FaultKind.NODE_CRASH);

    begin("b", FaultKind.SERVICE_CRASH).run();
    queue.after(WARM_UP, begin("b", FaultKind.DROPS_CLIENTS));
    powerOn.run();
    pass(Duration.ofMinutes(5));

    assertEquals(List.of("a", "b"), owners());
  }

  @Test
  void aServiceThatNeverAnswersAfterItsRestartMovesAfterItsStartTimeout() {
    start(SPEC.replace("2s}", "2s}, start-timeout: 135s"));
    Objects.requireNonNull(machines.get("a"))
        .setStartTime(
            record().spec().groups().getFirst().services().getFirst(), Duration.ofSeconds(1));

    begin("a", FaultKind.SERVICE_CRASH).run();
    begin("a", FaultKind.DROPS_CLIENTS);

    pass(Duration.ofSeconds(130));
    assertEquals("a", record().group("web").owner());
    pass(Duration.ofSeconds(25));
    assertEquals("b", record().group("web").owner());
  }

  @Test
  void aServiceThatHasAnsweredSinceItsRestartGetsNoMoreTime() {
    start(SPEC.replace("2s}", "2s}, start-timeout: 5m"));
    begin("a", FaultKind.SERVICE_CRASH).run();
    pass(Duration.ofSeconds(40));

    begin("a", FaultKind.DROPS_CLIENTS);
    pass(Duration.ofSeconds(40));

    assertEquals(List.of("a", "b"), owners());
  }
}
