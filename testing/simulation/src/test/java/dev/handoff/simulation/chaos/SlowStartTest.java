package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit crashes, and then needs five times its start-timeout of a minute. */
final class SlowStartTest extends ScriptedCluster {
  private static final String PAIR =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:us-east-1:123456789012:alerts"}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}, stop-timeout: 5s}
      """;

  /** The node of each start since the crash. */
  private final List<String> starts = new ArrayList<>();

  private String failoverMail = "";

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged changed && changed.running()) {
      starts.add(changed.node());
    } else if (fact instanceof Fact.Received mail
        && mail.alert().subject().contains("moved a -> b")) {
      failoverMail = mail.alert().text();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "failure-timeout: 30s", "start-failure-is-fatal: false"})
  void theLastNodeStartsItOnce(String defaults) {
    crashOnTheLastNode(PAIR + "defaults: {" + defaults + "}");
    pass(Duration.ofSeconds(315));

    assertTrue(isServed());
    assertEquals(List.of("a"), starts);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "failure-timeout: 2m",
        "failure-timeout: 30s",
        "start-failure-is-fatal: false"
      })
  void theSecondNodeFinishesItAndKeepsIt(String defaults) {
    start(PAIR + "defaults: {" + defaults + "}");
    crashWithSlowStartsOn("a", "b");
    pass(Duration.ofMinutes(30));

    assertEquals(List.of("a", "b"), starts);
    assertTrue(isServed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "start-failure-is-fatal: false"})
  void aHealthyBackupTakesOver(String defaults) {
    start(PAIR + "defaults: {" + defaults + "}");
    crashWithSlowStartsOn("a");
    pass(Duration.ofSeconds(140));

    assertTrue(isServed());
    assertEquals(List.of("a", "b"), starts);
  }

  @Test
  void theMailOfTheFailoverNamesTheTimeout() {
    start(PAIR);
    crashWithSlowStartsOn("a");
    pass(Duration.ofMinutes(2));

    assertTrue(failoverMail.contains("still starting after its start-timeout of 1m"), failoverMail);
  }

  @Test
  void theFailoverTimeIncludesTheFailedRestart() {
    start(PAIR);
    crashWithSlowStartsOn("a");
    pass(Duration.ofMinutes(2));

    assertTrue(failoverMail.matches("(?s).*moved a -> b in (1 min|[67]\\d).*"), failoverMail);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 90})
  void raisingTheTimeoutDoesNotBeginTheStartAgain(int afterSeconds) {
    crashOnTheLastNode(PAIR);
    pass(Duration.ofSeconds(afterSeconds));
    apply(PAIR.replace("stop-timeout", "start-timeout: 15m, stop-timeout"));
    pass(Duration.ofSeconds(315 - afterSeconds));

    assertEquals(List.of("a"), starts);
    assertTrue(isServed());
  }

  @Test
  void aCleanupDoesNotBeginTheStartAgain() {
    start(PAIR);
    begin("b", FaultKind.START_SLOW);
    starts.clear();
    fault("a", FaultKind.NODE_CRASH);
    operate(new OperatorCommand.Cleanup("web", null));
    pass(Duration.ofSeconds(210));

    assertEquals(List.of("b"), starts);
    assertTrue(isServed());
  }

  @Test
  void aPersonIsPagedMeanwhile() {
    crashOnTheLastNode(PAIR);
    pass(Duration.ofMinutes(2));

    assertTrue(
        events(ClusterEvent.WarningRaised.class).stream()
            .map(ClusterEvent.WarningRaised::warning)
            .anyMatch(warning -> warning.kind() == WarningKind.GROUP_DOWN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"active", "everywhere"})
  void aRestartFromOutsideThatHangsPagesButMovesNothing(String runs) {
    apply(
        boot(PAIR.replace("stop-timeout", "runs: " + runs + ", start-timeout: 5m, stop-timeout")));
    pass(Duration.ofMinutes(2));
    String owner = Objects.requireNonNull(record().group("web").owner());
    begin(owner, FaultKind.FOREIGN_RESTART);
    pass(Duration.ofMinutes(3));

    assertEquals(owner, record().group("web").owner());
    assertTrue(
        events(ClusterEvent.WarningRaised.class).stream()
            .map(ClusterEvent.WarningRaised::warning)
            .anyMatch(warning ->
                warning.kind() == WarningKind.GROUP_DOWN
                    && warning.describe().contains("restarted outside")));
  }

  @Test
  void aShutdownEndsTheStartAtOnce() {
    crashOnTheLastNode(PAIR);
    pass(Duration.ofSeconds(90));
    begin("a", FaultKind.NODE_LEAVE);
    pass(Duration.ofSeconds(8));

    assertFalse(runsOnA());
  }

  @Test
  void selfFencingEndsTheStartWithinTheLease() {
    crashOnTheLastNode(
        PAIR + "heartbeat: {interval: 2s, timeout: 10s}\nself-fencing: {after: 4s, do: stop}");
    pass(Duration.ofSeconds(90));
    begin("a", FaultKind.STOP_SLOW);
    begin("a", FaultKind.CUT);
    pass(Duration.ofSeconds(10));

    assertFalse(runsOnA());
  }

  @Test
  void theStartIsBegunAgainAfterFifteenMinutes() {
    crashOnTheLastNode(PAIR.replace("stop-timeout", "start-timeout: 4m, stop-timeout"));
    pass(Duration.ofSeconds(895));
    assertEquals(List.of("a"), starts);

    pass(Duration.ofSeconds(45));
    assertEquals(List.of("a", "a"), starts);
  }

  private boolean runsOnA() {
    return Objects.requireNonNull(machines.get("a")).runs("httpd");
  }

  private void crashOnTheLastNode(String spec) {
    start(spec);
    fault("b", FaultKind.NODE_CRASH);
    crashWithSlowStartsOn("a");
  }

  private void crashWithSlowStartsOn(String... nodes) {
    List.of(nodes).forEach(node -> begin(node, FaultKind.START_SLOW));
    starts.clear();
    begin("a", FaultKind.SERVICE_CRASH);
  }
}
