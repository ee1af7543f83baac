package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.GroupStopped;
import dev.handoff.events.ClusterEvent.OwnerChanged;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An owner whose beats arrive, but that gets no replies, so that self-fencing stops it. */
class SelfFencedOwnerTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:alerts"}
      heartbeat: {interval: 2s, timeout: 10s}
      self-fencing: {after: 4s, do: stop}
      nodes:
        a: {instance: i-0a, interface: eni-0a}
        b: {instance: i-0b, interface: eni-0b}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0c}
            httpd: {type: systemd, unit: httpd, start-timeout: 3s, stop-timeout: 3s}
      """;

  @ParameterizedTest
  @EnumSource(names = {"REPLIES_LOST", "REPLIES_LATE"})
  void anOwnerThatGetsNoRepliesInTimeIsReplacedWithinHalfAMinute(FaultKind fault) {
    cloud.moveWithoutLag();
    start(SPEC);

    begin("a", fault);
    pass(Duration.ofSeconds(30));

    assertTrue(isServed());
    assertEquals(new Cause.NodeSelfFenced("a"), events(OwnerChanged.class).getLast().cause());
  }

  @Test
  void aPreferredNodeGetsItsGroupBackOnlyWhenItGetsRepliesAgain() {
    start(SPEC + "constraints: [{type: location, group: web, node: a, score: INFINITY}]");

    Runnable end = fault("a", FaultKind.REPLIES_LOST);
    assertEquals(List.of("b"), running("httpd"));
    end.run();
    pass(Duration.ofMinutes(10));

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void anOutageOfTheStoreMovesNothing() {
    start(SPEC);

    Runnable first = begin("a", FaultKind.CUT);
    fault("b", FaultKind.CUT).run();
    first.run();

    assertEquals(List.of("a"), running("httpd"));
    assertTrue(events(OwnerChanged.class).stream().allMatch(change -> change.to().equals("a")));
  }

  @Test
  void anOwnerThatIsBackBeforeItIsReplacedStartsAgainAtOnce() {
    start(SPEC.replace("-timeout: 3s", "-timeout: 1s"));
    Runnable end = begin("a", FaultKind.CUT);
    pass(Duration.ofSeconds(6));
    assertFalse(isServed());

    end.run();
    pass(Duration.ofSeconds(5));

    assertTrue(isServed());
    assertEquals(List.of("a"), running("httpd"));
    assertEquals(2, record().group("web").epoch());
  }

  @Test
  void ifNoNodeGetsRepliesTheGroupIsReportedAsStoppedAndComesBack() {
    start(SPEC);

    Runnable first = begin("a", FaultKind.REPLIES_LOST);
    Runnable second = fault("b", FaultKind.REPLIES_LOST);
    assertTrue(
        events(GroupStopped.class).getLast().reasons().toString().contains("gets no replies"));
    first.run();
    second.run();

    assertEquals(1, running("httpd").size());
  }

  /** Its report may have been overtaken by a later beat, with whose reply it has started again. */
  @Test
  void theNextOwnerWaitsUntilNoReportFromBeforeTheHandoverCanArrive() {
    start(SPEC);

    fault("a", FaultKind.REPLIES_LOST);

    Duration waited = events(OwnerChanged.class).getLast().move();
    assertTrue(waited.toSeconds() >= 10, waited::toString);
  }
}
