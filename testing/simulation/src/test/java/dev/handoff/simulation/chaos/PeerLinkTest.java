package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.explain.Explain;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cases of docs/explanation/peer-link.md, with the production loop and controller. */
@Slow
class PeerLinkTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 2s, timeout: 8s}
      link: {}
      self-fencing: {after: 4s, do: stop}
      defaults: {resource-stickiness: INFINITY, migration-threshold: 2}
      nodes: {a: {}, b: {}}
      groups:
        web:
          resources:
            httpd: {type: process, command: [/bin/httpd], start-timeout: 1s, stop-timeout: 1s}
      constraints:
        - {type: location, group: web, node: a, score: 100}
      """;
  private static final String THREE_NODES = SPEC.replace("nodes: {", "nodes: {c: {}, ");

  @Test
  void lostNodeIsReplacedAfterTwoLinkTimeouts() {
    start(SPEC.replace("do: stop", "do: ignore"));
    begin("a", FaultKind.NODE_CRASH);
    assertBetween(1_800, 3_000, millisUntil(() -> runs("b")));
  }

  @Test
  void withSelfFencingTheHandoverBeginsAtOnceAndTheStartWaitsForTheBeatTimeout() {
    start(SPEC);
    begin("a", FaultKind.NODE_CRASH);
    long decided = millisUntil(() -> "b".equals(record().group("web").owner()));
    assertBetween(1_800, 3_000, decided);
    assertBetween(7_800, 9_000, decided + millisUntil(() -> runs("b")));
  }

  @Test
  void reportedTimeOfTheMoveExcludesTheWaitForTheRelease() {
    start(
        SPEC.replace("timeout: 8s", "timeout: 30s")
            .replace("a: {}", "a: {instance: i-1, interface: eni-1}")
            .replace("b: {}", "b: {instance: i-2, interface: eni-2}")
            .replace(
                "resources:\n",
                "resources:\n      ip: {type: elastic-ip, allocation: eipalloc-1}\n"));
    fault("a", FaultKind.NODE_CRASH);

    ClusterEvent.OwnerChanged changed = events(ClusterEvent.OwnerChanged.class).getLast();
    assertBetween(0, 8_000, changed.move().toMillis());
    assertBetween(25_000, 32_000, changed.serve().toMillis());
  }

  @Test
  void threeNodesDetectALossAsFastAsTwo() {
    start(THREE_NODES);
    begin("a", FaultKind.NODE_CRASH);
    assertBetween(1_800, 3_000, millisUntil(() -> !"a".equals(record().group("web").owner())));
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 32, 34, 36, 38})
  void nodeThatBootsWhileTheControllerIsDownDoesNotBlameItsQuietPeers(int seconds) {
    start(THREE_NODES);
    Runnable boot = fault("c", FaultKind.NODE_LEAVE);
    Runnable repair = disturbCloud(FaultKind.STORE_DOWN, 1);
    boot.run();
    pass(Duration.ofSeconds(seconds));

    repair.run();
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(), events(ClusterEvent.NodeUnreachable.class));
  }

  @Test
  void restartOfTheBeaconMayTakeLongerThanTheLinkTimeout() {
    start(SPEC);
    Runnable restart = begin("a", FaultKind.BEACON_CRASH);
    pass(Duration.ofSeconds(6));
    restart.run();
    assertServedByAFor(Duration.ofMinutes(2));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "LINK_.*")
  void faultOfTheLinkAloneMovesNothingForAnHour(FaultKind kind) {
    start(SPEC);
    begin("a", kind);
    assertServedByAFor(Duration.ofHours(1));
    assertEquals(List.of(), events(ClusterEvent.NodeUnreachable.class));
  }

  @Test
  void linkThatStaysDownIsReportedOnce() {
    start(SPEC);
    begin("a", FaultKind.LINK_CUT);
    pass(Duration.ofMinutes(20));
    assertEquals(List.of(WarningKind.LINK_DOWN), warnings());
  }

  @Test
  void withoutAWorkingLinkALostNodeIsReplacedAfterTheBeatTimeout() {
    start(SPEC);
    fault("a", FaultKind.LINK_CUT);
    begin("a", FaultKind.NODE_CRASH);
    assertBetween(6_000, 11_500, millisUntil(() -> runs("b")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "b a"})
  void ownerServesThroughAnOutageOfTheStoreWhicheverNodeLosesItFirst(String nodes) {
    start(SPEC);
    List<Runnable> ends = new ArrayList<>();
    for (String node : nodes.split(" ", -1)) {
      ends.add(begin(node, FaultKind.CUT));
      assertServedByAFor(Duration.ofMinutes(5));
    }
    for (Runnable end : ends) {
      end.run();
      assertServedByAFor(Duration.ofMinutes(3));
    }
  }

  @Test
  void serviceThatCrashesDuringAnOutageOfTheStoreIsRestartedInPlace() {
    start(SPEC);
    Runnable endA = begin("a", FaultKind.CUT);
    Runnable endB = fault("b", FaultKind.CUT);
    begin("a", FaultKind.SERVICE_CRASH);
    assertBetween(0, 1_000, millisUntil(() -> runs("a")));
    assertServedByAFor(Duration.ofMinutes(3));
    endB.run();
    assertServedByAFor(Duration.ofMinutes(1));
    endA.run();
    assertServedByAFor(Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @CsvSource({"false, b", "true, b", "true, c"})
  void ownerWithoutTheStoreStopsInTimeWhenAnyPeerDies(boolean three, String peer) {
    start(three ? THREE_NODES : SPEC);
    machines.keySet().forEach(node -> begin(node, FaultKind.CUT));
    assertServedByAFor(Duration.ofMinutes(1));
    begin(peer, FaultKind.NODE_CRASH);
    assertBetween(3_000, 5_000, millisUntil(() -> !runs("a")));
  }

  @Test
  void failsafeIsReportedOnceWhenItBeginsAndOnceWhenItEnds() {
    start(SPEC);
    Runnable end = begin("a", FaultKind.CUT);
    assertServedByAFor(Duration.ofMinutes(10));
    end.run();
    assertServedByAFor(Duration.ofMinutes(2));
    assertEquals(List.of(WarningKind.FAILSAFE), warnings());
    assertEquals(1, events(ClusterEvent.WarningCleared.class).size());
  }

  @Test
  void groupThatFailsForGoodOnAnOwnerInFailsafeMoves() {
    start(SPEC);
    fault("a", FaultKind.CUT);
    fault("a", FaultKind.SERVICE_CRASH);
    begin("a", FaultKind.SERVICE_CRASH);
    assertBetween(0, 15_000, millisUntil(() -> runs("b")));
  }

  @Test
  void explanationSaysThatTheOwnerIsInFailsafe() {
    start(SPEC);
    assertEquals(List.of(), explanation("cannot reach the store, and keeps web"));
    fault("a", FaultKind.CUT);
    assertEquals(1, explanation("a cannot reach the store, and keeps web").size());
  }

  @Test
  void explanationSaysThatTheLinkIsDown() {
    start(SPEC);
    assertEquals(List.of(), explanation("peer link"));
    fault("a", FaultKind.LINK_CUT);
    assertEquals(
        List.of(
            "The peer link is down between a and b. That moves nothing, but a lost node is"
                + " detected only after 8s."),
        explanation("peer link"));
  }

  @Test
  void alertAboutTheEndOfFailsafeIsNoAllClear() {
    start(SPEC);
    fault("a", FaultKind.CUT);
    fault("a", FaultKind.NODE_CRASH);

    JournalEntry end =
        cloud.journal("c").stream()
            .filter(entry -> entry.details() instanceof ClusterEvent.WarningCleared)
            .findFirst()
            .orElseThrow();
    assertEquals(
        "c: a has left failsafe mode",
        Alerts.of(end, record(), Map.of(), _ -> Takeover.NONE).orElseThrow().subject());
  }

  @Test
  void serviceOfABeaconWithoutItsPlanEndsWithTheLease() {
    start(SPEC);
    begin("a", FaultKind.DISK_FAILS);
    Runnable reconnect = begin("a", FaultKind.CUT);
    begin("a", FaultKind.BEACON_CRASH).run();
    assertEquals(List.of("b"), running("httpd"));

    reconnect.run();
    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void operatorCanTakeAGroupFromAnOwnerInFailsafe() {
    start(SPEC);
    fault("a", FaultKind.CUT);
    functions.operate("c", new OperatorCommand.Standby("a", true), _ -> {});
    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void specThatDropsTheLinkDuringFailsafeRunsNothingTwice() {
    start(SPEC);
    fault("a", FaultKind.CUT);
    functions.operate("c", OperatorCommand.Apply.ofSpec(record().spec().withLink(null)), _ -> {});
    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void lostNodeWithAMalformedBeatIsReleased() {
    start(SPEC);
    begin("a", FaultKind.NODE_CRASH);
    begin("a", FaultKind.GARBLED_BEAT);
    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void beatsAreRareOnlyWhileTheLinkIsHealthy() {
    start(SPEC);
    assertBetween(59, 61, beatsInTenMinutes());
    fault("b", FaultKind.LINK_ONE_WAY);
    assertBetween(295, 301, beatsInTenMinutes());
  }

  @Test
  void orderReachesAQuietNodeWithinOneBeatInterval() {
    start(SPEC);
    for (int i = 0; i < 10; i++) {
      pass(Duration.ofMillis(30_000 + 1_100 * i));
      functions.operate("c", OperatorCommand.Maintenance.ofDefaultLifetime(true), _ -> {});
      assertBetween(0, 2_250, millisUntil(() -> machine("a").hasUnmanagedGroup()));
      maintenance(false);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 500, 1_000, 1_500})
  void nextOwnerDoesNotWaitForItsBeatAfterACrash(int phase) {
    start(SPEC);
    fault("a", FaultKind.SERVICE_CRASH);
    pass(Duration.ofMillis(phase));
    begin("a", FaultKind.SERVICE_CRASH);
    millisUntil(() -> record().group("web").phase() instanceof Phase.Starting);
    assertBetween(0, 400, millisUntil(() -> runs("b")));
  }

  @Test
  void specThatShortensTheTimeoutsDuringFailsafeRunsNothingTwice() {
    start(SPEC.replace("timeout: 8s", "timeout: 40s").replace("after: 4s", "after: 30s"));
    fault("a", FaultKind.CUT);
    SpecResult shorter = SpecReader.read("spec", SPEC);
    functions.operate(
        "c", OperatorCommand.Apply.ofSpec(((SpecResult.Valid) shorter).spec()), _ -> {});
    assertServedByAFor(Duration.ofMinutes(2));

    functions.operate("c", new OperatorCommand.Standby("a", true), _ -> {});

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void ownerInFailsafeServesThroughMaintenanceAndAfterIt() {
    start(SPEC);
    fault("a", FaultKind.CUT);

    for (boolean on : List.of(true, false)) {
      functions.operate("c", OperatorCommand.Maintenance.ofDefaultLifetime(on), _ -> {});
      assertServedByAFor(Duration.ofMinutes(3));
    }
  }

  @Test
  void ownerWhoseProbeChangesInFailsafeKeepsServingIfNoOtherNodeMayStart() {
    start(SPEC + "probes: {gateway: {type: ping, hosts: [192.0.2.1]}}\n");
    functions.operate("c", new OperatorCommand.Standby("b", true), _ -> {});
    fault("a", FaultKind.CUT);

    begin("a", FaultKind.GATEWAY_LOST);

    assertServedByAFor(Duration.ofMinutes(3));
  }

  @Test
  void strayAddressReturnsToAnOwnerThatClaimsNoFailsafeOnlyWithItsNextBeat() {
    start(
        SPEC.replace(
                    "a: {}, b: {}",
                    "a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}")
                .replace(
                    "      httpd:",
                    "      ip: {type: elastic-ip, allocation: eipalloc-1}\n      httpd:")
            + "probes: {gateway: {type: ping, hosts: [192.0.2.1]}}\n");
    operate(TestRecords.standby("b"));
    Runnable reconnect = fault("a", FaultKind.CUT);
    fault("a", FaultKind.GATEWAY_LOST);

    cloud.addresses().assign("c", record().spec().addresses().findFirst().orElseThrow(), "eni-2");
    pass(Duration.ofMinutes(2));
    assertFalse(isServed());

    reconnect.run();
    pass(Duration.ofMinutes(1));
    assertTrue(isServed());
  }

  @Test
  void groupIsOnHoldIfTheOnlyPeerThatCouldReleaseItsOwnerIsLostToo() {
    start(THREE_NODES);
    Runnable boot = fault("c", FaultKind.NODE_LEAVE);
    begin("a", FaultKind.NODE_CRASH);
    begin("b", FaultKind.NODE_CRASH);

    boot.run();

    pass(Duration.ofMinutes(4));
    assertEquals(new Hold.StopFailed("a"), record().group("web").hold());
  }

  @Test
  void nodeThatHasShutDownDoesNotKeepTheOwnerFromFailsafe() {
    start(THREE_NODES);
    fault("c", FaultKind.NODE_LEAVE);

    begin("a", FaultKind.CUT);
    begin("b", FaultKind.CUT);

    assertServedByAFor(Duration.ofMinutes(3));
  }

  @Test
  void falseReportDoesNotPowerTheOwnerOff() {
    start(SPEC.replace("a: {}, b: {}", "a: {instance: i-1}, b: {instance: i-2}") + "fence: stop\n");

    begin("b", FaultKind.FALSE_REPORT);

    assertEquals(60_000, millisUntil(() -> !machine("a").isOn()));
    assertEquals(1, events(ClusterEvent.NodeUnreachable.class).size());
  }

  @Test
  void ownerInFailsafeGetsNoFurtherGroupAndSoKeepsItsOwn() {
    start(
        SPEC.replace(
                    "groups:\n",
                    "groups:\n  db: {resources: {sql: {type: process, command: [/bin/sql], stop-timeout: 1s}}}\n")
                .replace("INFINITY", "0")
            + "  - {type: location, group: db, node: a, score: 100}\n");
    functions.operate("c", new OperatorCommand.Ban("db", "a", null, true), _ -> {});
    assertEquals(List.of("b"), running("sql"));
    Runnable end = fault("a", FaultKind.CUT);

    functions.operate("c", new OperatorCommand.Clear("db", null), _ -> {});

    assertServedByAFor(Duration.ofMinutes(3));
    assertEquals(List.of("b"), running("sql"));
    end.run();
    assertEquals(List.of("a"), running("sql"));
  }

  @Test
  void replacedOwnerThatCanWriteButNotReadGetsNoPromiseAndStops() {
    start(SPEC.replace("timeout: 8s", "timeout: 24s").replace("after: 4s", "after: 20s"));
    fault("a", FaultKind.REPLIES_LOST);
    Runnable resume = begin("a", FaultKind.NODE_PAUSE);
    assertBetween(0, 30_000, millisUntil(() -> runs("b")));

    resume.run();
    pass(Duration.ofSeconds(3));
    functions.operate("c", new OperatorCommand.Cleanup("web", null), _ -> {}); // Sees a again.

    assertBetween(0, 18_000, millisUntil(() -> !runs("a")));
  }

  @Test
  void rebootedOwnerWithoutAStartOrderIsNotInFailsafe() {
    start(SPEC);
    functions.operate("c", OperatorCommand.Maintenance.ofDefaultLifetime(true), _ -> {});
    pass(Duration.ofSeconds(10));
    fault("a", FaultKind.NODE_REBOOT);
    begin("a", FaultKind.CUT);
    pass(Duration.ofMinutes(3));

    assertEquals(NodeRecord.Presence.UNREACHABLE, record().node("a").presence());
  }

  /** Returns the sentences of {@code handoff explain web} that contain this text. */
  private List<String> explanation(String text) {
    Evidence evidence =
        new Evidence(
            record(),
            readings(),
            Map.of(),
            Duration.ZERO,
            Cloud.BEGINNING.plusNanos(queue.nowNanos()));
    return Explain.explainGroup(evidence, List.of(), "web").orElseThrow().why().stream()
        .filter(sentence -> sentence.contains(text))
        .toList();
  }

  private long beatsInTenMinutes() {
    long before = sequenceOfA();
    pass(Duration.ofMinutes(10));
    return sequenceOfA() - before;
  }

  private long sequenceOfA() {
    return Objects.requireNonNull(cloud.mailbox("c/a").peerBeat("c/a")).sequence();
  }

  private void assertServedByAFor(Duration time) {
    long end = queue.nowNanos() + time.toNanos();
    while (queue.nowNanos() < end) {
      assertTrue(runs("a") && !runs("b"), () -> events(ClusterEvent.class).toString());
      pass(Duration.ofMillis(50));
    }
  }

  /** Returns the virtual time until a condition holds, at most a minute. */
  private long millisUntil(BooleanSupplier condition) {
    long millis = 0;
    for (; millis < 60_000 && !condition.getAsBoolean(); millis += 10) {
      pass(Duration.ofMillis(10));
    }
    return millis;
  }

  private static void assertBetween(long min, long max, long actual) {
    assertTrue(min <= actual && actual <= max, actual + " is not from " + min + " to " + max);
  }

  private List<WarningKind> warnings() {
    return events(ClusterEvent.WarningRaised.class).stream().map(e -> e.warning().kind()).toList();
  }

  private Machine machine(String node) {
    return Objects.requireNonNull(machines.get(node));
  }

  private boolean runs(String node) {
    return machine(node).runs("httpd");
  }
}
