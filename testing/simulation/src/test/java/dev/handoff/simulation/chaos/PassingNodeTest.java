package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy on both nodes has reached its threshold on both. What passes now comes first. */
final class PassingNodeTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      defaults: {migration-threshold: 1}
      nodes:
        a: {instance: i-0a, interface: eni-0a}
        b: {instance: i-0b, interface: eni-0b}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0c}
            httpd:
              type: systemd
              unit: httpd
              runs: everywhere
              monitor: {http: "http://127.0.0.1/", interval: 1s, timeout: 1s}
      """;

  private static final String MANY_MOVES = "limits: {max-moves: 100}\n";

  private void serve(String yaml) {
    apply(boot(yaml));
    pass(Duration.ofMinutes(2));
    assertEquals("a", owner());
  }

  /** Serves on b, because the proxy has just crashed on a. */
  private void serveAfterACrash(String yaml) {
    serve(yaml);
    begin("a", FaultKind.SERVICE_CRASH).run();
    pass(Duration.ofSeconds(10));
    assertEquals("b", owner());
  }

  private String owner() {
    return Objects.requireNonNull(record().group("web").owner());
  }

  private long moves() {
    return record().group("web").epoch() - 1;
  }

  private List<Warning> outageWarnings() {
    return events(ClusterEvent.WarningRaised.class).stream()
        .map(ClusterEvent.WarningRaised::warning)
        .filter(warning -> warning.kind() == WarningKind.FAILS_EVERYWHERE)
        .toList();
  }

  /** Lets the proxy fail on each node that has served the address for this long. */
  private void overload(Duration after, Duration total) {
    String loaded = owner();
    long seconds = 0;
    for (long left = total.toSeconds(); left > 0; left--) {
      seconds = loaded.equals(owner()) && isServed() ? seconds + 1 : 0;
      loaded = owner();
      if (seconds >= after.toSeconds()) {
        begin(loaded, FaultKind.SERVICE_HANGS).run();
        seconds = 0;
      }
      pass(Duration.ofSeconds(1));
    }
  }

  @Test
  void theAddressGoesBackAtOnceToAProxyThatHasRecovered() {
    serveAfterACrash(SPEC);
    pass(Duration.ofMinutes(5));

    begin("b", FaultKind.SERVICE_HANGS);
    pass(Duration.ofSeconds(8));

    assertEquals("a", owner());
    assertTrue(isServed());
    assertEquals(List.of(), outageWarnings());
  }

  @Test
  void aRestartedProxyMustHavePassedForAMinute() {
    serve(SPEC);
    Runnable repair = begin("a", FaultKind.SHARED_DEPENDENCY);
    pass(Duration.ofSeconds(20));
    begin("b", FaultKind.SHARED_DEPENDENCY);
    pass(Duration.ofSeconds(20));

    repair.run();
    pass(Duration.ofSeconds(59));
    String early = owner();
    pass(Duration.ofSeconds(70));

    assertEquals("b", early);
    assertEquals("a", owner());
  }

  @Test
  void aStoppedServiceIsNoPass() {
    serveAfterACrash(SPEC.replace("runs: everywhere", "backup-check: [/bin/true]"));
    pass(Duration.ofMinutes(3));

    begin("b", FaultKind.SHARED_DEPENDENCY);
    pass(Duration.ofSeconds(45)); // Later, a gets another attempt.

    assertEquals("b", owner());
  }

  @Test
  void anOwnerThatIsUpAgainKeepsTheAddress() {
    serveAfterACrash(SPEC);
    pass(Duration.ofSeconds(25));

    fault("b", FaultKind.SERVICE_CRASH).run();

    assertEquals(1, moves());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 20, 45})
  void aProxyThatFailsUnderLoadMovesOnlyTwiceWithoutAPause(int seconds) {
    serve(SPEC + MANY_MOVES);

    overload(Duration.ofSeconds(seconds), Duration.ofMinutes(10));

    int attempts = events(ClusterEvent.RetryBegun.class).size();
    assertTrue(
        moves() - attempts <= 2 && attempts <= 1, moves() + " moves, " + attempts + " attempts");
  }

  @Test
  void aNodeIsNoBackupOnceAFailedMonitorWouldNoLongerMoveTheGroupThere() {
    serveAfterACrash(SPEC + MANY_MOVES);
    Runnable repair = begin("b", FaultKind.SERVICE_AILS);
    for (int second = 0; second < 180 && moves() < 2; second++) {
      pass(Duration.ofSeconds(1));
    }
    repair.run();
    begin("a", FaultKind.SERVICE_AILS);

    pass(Duration.ofMinutes(3));

    assertEquals("a", owner());
    assertFalse(PlacementPreview.of(evidence()).couldTakeOver("web", "b"));
  }

  @Test
  void theMoveLimitStopsAProxyThatFailsUnderLoadAfterMinutes() {
    serve(SPEC);

    overload(Duration.ofMinutes(2), Duration.ofMinutes(10).plusSeconds(30));

    assertEquals(3, moves());
  }

  @Test
  void withTheSettingsOfInitAProxyThatFailsAfterJustOverAMinuteOfLoadSeldomMoves() {
    serve(ProxyPairTest.SPEC.replace("ADDRESS", ProxyPairTest.ELASTIC));

    overload(Duration.ofSeconds(70), Duration.ofMinutes(30));

    // A failure-timeout of a minute would forgive each failure before the next: 23 moves.
    assertTrue(moves() <= 6, moves() + " moves");
  }

  @Test
  void bothAddressesOfAnActiveActivePairGoBack() {
    String group = SPEC.substring(SPEC.indexOf("  web:"));
    serveAfterACrash(
        SPEC
            + group
                .replace("web:", "www:")
                .replace(
                    "eip: {type: elastic-ip, allocation: eipalloc-0c}",
                    "ip: {type: private-ip, address: 10.0.0.9}"));
    pass(Duration.ofMinutes(5));

    begin("b", FaultKind.SERVICE_HANGS);
    pass(Duration.ofSeconds(8));

    assertEquals(
        List.of("a", "a"), List.of(owner(), String.valueOf(record().group("www").owner())));
  }
}
