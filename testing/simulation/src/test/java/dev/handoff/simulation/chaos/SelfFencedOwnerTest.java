package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.GroupStopped;
import dev.handoff.events.ClusterEvent.HandoverBegun;
import dev.handoff.events.ClusterEvent.OwnerChanged;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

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
  void anOwnerThatIsBackBeforeItIsReplacedStartsAgainAtOnceIfNoBackupIsReady() {
    start(SPEC.replace("-timeout: 3s", "-timeout: 1s"));
    operate(new OperatorCommand.Standby("b", false));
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

  @Test
  void anOwnerThatIsBackLosesTheGroupToANodeThatKeptItsContact() {
    start(SPEC);

    cutOffBriefly("a");

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(new Cause.NodeSelfFenced("a"), events(OwnerChanged.class).getLast().cause());
  }

  @Test
  void theGroupRestartsInPlaceIfTheBackupHasLostTheStoreToo() {
    start(SPEC);
    Runnable endOnB = begin("b", FaultKind.CUT);

    cutOffBriefly("a");
    pass(Duration.ofSeconds(2));
    endOnB.run();

    assertRestartedOnA();
  }

  @Test
  void theGroupRestartsInPlaceIfARuleForbidsTheBackup() {
    start(
        SPEC
            + "constraints: [{type: location, group: web, rule: '#uname == b', score: -INFINITY}]");

    cutOffBriefly("a");

    assertRestartedOnA();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The move would stop the relay, which can run only on a.
        "{type: colocation, group: relay, with: web, score: INFINITY},"
            + " {type: location, group: relay, node: b, score: -INFINITY}",
        // The move would displace the relay, which serves on b.
        "{type: colocation, group: relay, with: web, score: -INFINITY}"
      })
  void theGroupRestartsInPlaceIfItsMoveWouldHarmAnotherGroup(String constraints) {
    start(
        SPEC
            + "  relay: {resources: {postfix: {type: systemd, unit: postfix, stop-timeout: 3s}}}\n"
            + "constraints: [%s]".formatted(constraints));

    cutOffBriefly("a");

    assertRestartedOnA();
  }

  @Test
  void theGroupRestartsInPlaceIfTheCloudHasRefusedTheBackup() {
    start(SPEC);
    cloud.addresses().forbid("eni-0b");
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(3));

    cutOffBriefly("a");

    assertRestartedOnA();
  }

  private void cutOffBriefly(String node) {
    Runnable end = begin(node, FaultKind.CUT);
    pass(Duration.ofSeconds(6));
    end.run();
  }

  private void assertRestartedOnA() {
    assertEquals(List.of("a"), running("httpd"));
    List<HandoverBegun> handovers =
        events(HandoverBegun.class).stream().filter(begun -> begun.group().equals("web")).toList();
    assertEquals(List.of("a", "a"), handovers.stream().map(HandoverBegun::to).toList());
  }
}
