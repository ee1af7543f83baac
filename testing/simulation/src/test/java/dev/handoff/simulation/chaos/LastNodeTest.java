package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.WarningRaised;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.testing.Slow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service that fails on every node, under a spec that sets nothing. */
@Slow
final class LastNodeTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      nodes:
        a: {instance: i-0a, interface: eni-0a}
        b: {instance: i-0b, interface: eni-0b}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0c}
            httpd: {type: systemd, unit: httpd, monitor: {http: "http://127.0.0.1/"}}
      """;

  private static final Duration STEP = Duration.ofMillis(100);

  /** With 20 s, the start has failed on both nodes. With 60 s, the second one still waits. */
  @ParameterizedTest
  @ValueSource(strings = {"20s", "60s"})
  void backendsThatAreAwayFor100SecondsCostAtMost5More(String startTimeout) {
    start(SPEC.replace("monitor:", "start-timeout: " + startTimeout + ", monitor:"));

    assertTrue(lossAfterBackendsReturn(Duration.ofSeconds(100)).toMillis() <= 5_000);
  }

  @Test
  void backendsThatAreAwayForAnHourNeedNoCleanup() {
    start(SPEC);

    assertTrue(lossAfterBackendsReturn(Duration.ofHours(1)).toSeconds() <= 15);
  }

  @Test
  void theFailureIsReportedOnce() {
    start(SPEC);

    lossAfterBackendsReturn(Duration.ofMinutes(8));

    assertEquals(
        1,
        events(WarningRaised.class).stream()
            .filter(e -> e.warning().kind() == WarningKind.FAILS_EVERYWHERE)
            .count());
    // Nothing has shown that the other node can start the service again.
    assertEquals(
        List.of(WarningKind.TAKEOVER_FAILED),
        record().warnings().stream().map(active -> active.warning().kind()).toList());
  }

  @Test
  void aServiceIsRetriedWhileTheStoreIsAwayToo() {
    start(SPEC);
    begin("a", FaultKind.CUT);
    begin("b", FaultKind.CUT);

    assertTrue(lossAfterBackendsReturn(Duration.ofSeconds(100)).toMillis() <= 5_000);
  }

  @Test
  void aGroupGoesToAFailedNodeWhenTheLastOneIsLost() {
    start(SPEC);
    fault("a", FaultKind.SHARED_DEPENDENCY).run();
    assertEquals(List.of("b"), running("httpd"));

    begin("b", FaultKind.NODE_CRASH);

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void whenAllFailStopWaitsForACleanup() {
    start(SPEC + "defaults: {when-all-fail: stop, failure-timeout: 0s}");

    // This outlasts the start-timeout on one node and then on the other.
    lossAfterBackendsReturn(Duration.ofMinutes(4));

    assertEquals(List.of(), running("httpd"));
    operate(new OperatorCommand.Cleanup("web", null));
    assertEquals(1, running("httpd").size());
  }

  @Test
  void aServiceThatKeepsFailingMovesAndDoesNotFailBack() {
    start(SPEC);
    for (int i = 0; i < 3; i++) {
      assertEquals("a", record().group("web").owner());
      fault("a", FaultKind.SERVICE_CRASH).run();
    }

    pass(Duration.ofMinutes(15));

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(0, record().node("a").failures("httpd").count());
  }

  @Test
  void aHiccupOfACheckCostsNothing() {
    start(SPEC);

    for (int i = 0; i < 20; i++) {
      Runnable end = begin("a", FaultKind.SHARED_DEPENDENCY);
      pass(Duration.ofSeconds(3));
      end.run();
      pass(Duration.ofSeconds(8));
    }

    assertEquals(0, events(ClusterEvent.ResourceFailed.class).size());
  }

  /** Returns the time without service in the 20 minutes after the backends are back. */
  private Duration lossAfterBackendsReturn(Duration away) {
    List<Runnable> ends =
        List.of(begin("a", FaultKind.SHARED_DEPENDENCY), begin("b", FaultKind.SHARED_DEPENDENCY));
    pass(away);
    ends.forEach(Runnable::run);
    Duration loss = Duration.ZERO;
    for (long i = Duration.ofMinutes(20).dividedBy(STEP); i > 0; i--) {
      pass(STEP);
      loss = isServed() ? loss : loss.plus(STEP);
    }

    return loss;
  }

  @Test
  void theTimeBetweenTurnsGrowsWhileTheServiceFailsEverywhere() {
    start(SPEC + "limits: {max-moves: 100, window: 1h}");

    lossAfterBackendsReturn(Duration.ofMinutes(100));

    // The first start, the failover, and attempts after about 3, 9, 21, 45 and 75 minutes.
    assertEquals(7, record().group("web").epoch());
  }

  @Test
  void aTurnOfAnotherNodeDoesNotClearTheWarning() {
    start(SPEC);

    lossAfterBackendsReturn(Duration.ofMinutes(45));

    assertEquals(
        1,
        events(ClusterEvent.WarningCleared.class).stream()
            .filter(e -> e.warning().kind() == WarningKind.FAILS_EVERYWHERE)
            .count());
  }

  @Test
  void turnsContinueWhenTheMovesAreUsedUp() {
    start(SPEC + "limits: {max-moves: 2, window: 24h}");

    lossAfterBackendsReturn(Duration.ofMinutes(100));

    assertEquals(7, record().group("web").epoch());
  }
}
