package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client of web gets no answer. */
class FailoverAndAlertInTimeTest {

  private CheckedCluster cluster = new CheckedCluster(new FailoverAndAlertInTime(), "");

  @Test
  void anOutageOfTwoMinutesNeedsNothingYet() {
    waits(120, "node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aLongerOneNeedsACriticalAlert() {
    receive("warning");
    waits(170);

    assertTrue(cluster.broken().getFirst().contains("no critical alert"));
  }

  @Test
  void onOracleCloudAnAlertThatFallsDueWithoutAnyNodeMustComeWithTheNextEvaluation() {
    cluster =
        new CheckedCluster(
            new FailoverAndAlertInTime(),
            yaml ->
                yaml.replace("eni-0", "ocid1.vnic.oc1..")
                    .replace("i-0", "ocid1.instance.oc1..")
                    .replaceAll(
                        "elastic-ip, allocation: [\\w-]+", "public-ip, id: ocid1.publicip.oc1..p")
                    .replaceAll("arn:[^\"]+", "ocid1.onstopic.oc1..shop"));
    waits(170);
    assertEquals(List.of(), cluster.broken());

    cluster.see(new Fact.FunctionEnded("shop", 1, "", false));
    waits(1);

    assertTrue(cluster.broken().getFirst().contains("no critical alert"));
  }

  @ParameterizedTest
  @CsvSource({"node-a, true", "node-b, false"})
  void aSlowerPlanExtendsTheLimitOnlyIfTheOwnerFollowsIt(String node, boolean isInTime) {
    var slow = new BeatSpec(Duration.ofSeconds(2), Duration.ofMinutes(1), null);
    cluster.truth.node(node).beatSettingsHistory().add(slow, cluster.nowNanos);

    waits(170);

    assertEquals(isInTime, cluster.broken().isEmpty());
  }

  @Test
  void withoutANodeTheAlertIsEnough() {
    receive("critical");
    waits(600);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void withAHealthyNodeItIsNot() {
    receive("critical");
    waits(600, "node-b");

    assertTrue(cluster.broken().getFirst().contains("node-b could have served"));
  }

  @ParameterizedTest
  @CsvSource({"stop, true", "retry, false"})
  void aFailedProbationKeepsAGroupDownOnlyIfTheSpecSaysStop(String whenAllFail, boolean isExcused) {
    cluster =
        new CheckedCluster(
            new FailoverAndAlertInTime(),
            "defaults: {failure-timeout: 0s, when-all-fail: %s}".formatted(whenAllFail));
    failsOverToNodeA();
    receive("critical");

    waits(900, "node-b");

    assertEquals(isExcused, cluster.broken().isEmpty());
  }

  @Test
  void aServiceThatMayNotRunTwiceWaitsForANodeThatCannotStopIt() {
    selfFences("");
    cluster.truth.node("node-a").setUnkillable("httpd", true, 0);

    waits(600, "node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void itDoesNotWaitForANodeThatWasOnlyNeverToldToStop() {
    selfFences("");

    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void aFenceNeedsNoWordOfTheOldNode() {
    selfFences("fence: stop");
    cluster.truth.node("node-a").setUnkillable("httpd", true, 0);

    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void anOrderExcusesOnlyWhileTheFirstGroupIsDown() {
    withDatabase("{type: order, first: data, then: web}");
    waits(600, "node-b");
    assertEquals(List.of(), cluster.broken());

    cluster.truth.node("node-b").fullyStarted("db").set(true, cluster.nowNanos);
    waits(60, "node-b");
    assertEquals(List.of(), cluster.broken());

    waits(600, "node-b");
    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void theFirstGroupOfAnOrderIsNotExcusedByTheLaterOne() {
    withDatabase("{type: order, first: web, then: data}");

    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "INFINITY,  node-a, true",
    "INFINITY,  node-b, false",
    "-INFINITY, node-a, false",
    "-INFINITY, node-b, true",
    "50,        node-a, false"
  })
  void aColocationExcusesOnlyTheNodesThatItRulesOut(String score, String at, boolean excused) {
    withDatabase("{type: colocation, group: web, with: data, score: " + score + "}");
    cluster.truth.node(at).fullyStarted("db").set(true, 0);

    waits(600, "node-b");

    assertEquals(excused, cluster.broken().isEmpty());
  }

  @Test
  void aFailureExcusesUntilItsCleanup() {
    cluster = new CheckedCluster(new FailoverAndAlertInTime());
    receive("critical");
    cluster.truth.node("node-b").recordServiceFailure("httpd");
    cluster.commits(new ClusterEvent.ResourceFailed("httpd", "node-b", 2, 2, null, null));
    waits(600, "node-b");
    assertEquals(List.of(), cluster.broken());

    cluster.grants(new OperatorCommand.Cleanup("web", null));
    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"true, 240, true", "false, 240, false", "true, 600, false"})
  void aBackoffExcusesOnlyTheMinutesAfterARestart(boolean restarted, int seconds, boolean excused) {
    receive("critical");
    cluster.truth.node("node-b").recordServiceFailure("httpd");
    cluster.commits(new ClusterEvent.ResourceFailed("httpd", "node-b", 2, 2, null, null));
    Fact start = new Fact.ServiceChanged("shop", "node-a", "httpd", true);
    cluster.see(start);
    NodeGroundTruth owner = cluster.truth.node("node-a");
    owner.setRunning("httpd", true);
    owner.recordServiceFailure("httpd");
    owner.setFailing("httpd", true);
    if (restarted) {
      cluster.see(start);
    }

    waits(seconds, "node-b");

    assertEquals(excused, cluster.broken().isEmpty(), cluster.broken()::toString);
  }

  @ParameterizedTest
  @CsvSource({"-INFINITY, false", "-5000, false", "-1, true"})
  void aLostGatewayIsExcusedOnlyIfStickinessOutweighsTheRule(String score, boolean excused) {
    losesGateway(score);

    isDropped(600, "node-a", "node-b");

    assertEquals(excused, cluster.broken().isEmpty(), cluster.broken()::toString);
  }

  @ParameterizedTest
  @CsvSource({"uplink < 1, true", "defined load or not defined uplink, true", "load > 1, false"})
  void onlyARuleAboutThePingMakesAGroupDependOnTheGateway(String rule, boolean depends) {
    ClusterSpec spec =
        CheckedCluster.serving(
                new FailoverAndAlertInTime(),
                """
                probes:
                  uplink: {type: ping, hosts: [10.0.0.1]}
                  load: {type: command, command: [/usr/bin/load]}
                constraints: [{type: location, group: web, rule: "%s", score: -500}]
                """
                    .formatted(rule))
            .truth
            .initialSpec();

    assertEquals(depends, GatewayRules.dependsOnGateway(spec, spec.groups().getFirst()));
  }

  @ParameterizedTest
  @CsvSource({"-INFINITY, false", "-5000, true"})
  void aManualMoveOutweighsOnlyAFiniteRule(String score, boolean excused) {
    losesGateway(score);
    cluster.grants(TestRecords.move("web", "node-a", null));

    isDropped(600, "node-a", "node-b");

    assertEquals(excused, cluster.broken().isEmpty(), cluster.broken()::toString);
  }

  @ParameterizedTest
  @CsvSource({"0, 180", "1, 360", "2, 720", "3, 1440", "4, 1800", "5, 1800"})
  void aPastFailureExcusesAPauseThatDoublesWithEachAttempt(int attempts, int pause) {
    failsOverToNodeA();
    for (int attempt = 1; attempt <= attempts; attempt++) {
      waits(1);
      cluster.commits(new ClusterEvent.RetryBegun("web", "node-b", attempt, "httpd has failed"));
    }

    assertAttemptIsDueAfter(pause);
  }

  @Test
  void aPastFailureExcusesFiftySecondsIfThePauseIsOver() {
    useShortTimeouts();
    failsOverToNodeA();
    cluster.pass(Duration.ofMinutes(5));

    assertAttemptIsDueAfter(50);
  }

  @Test
  void thePauseResetsWhenTheOutageHasEnded() {
    useShortTimeouts();
    failsOverToNodeA();
    waits(1);
    cluster.commits(new ClusterEvent.RetryBegun("web", "node-b", 1, "httpd has failed"));
    cluster.see(new Fact.OutageEnded("shop", "eip", Duration.ofSeconds(1)));
    cluster.pass(Duration.ofMinutes(4));

    assertAttemptIsDueAfter(50);
  }

  @Test
  void aPastFailureExcusesNothingAfterACleanup() {
    failsOverToNodeA();
    cluster.grants(new OperatorCommand.Cleanup("web", null));

    assertUsualBoundApplies();
  }

  @Test
  void aPastFailureExcusesNothingIfTheOwnerIsGone() {
    failsOverToNodeA();
    cluster.commits(new ClusterEvent.NodeShutDown("node-a"));

    assertUsualBoundApplies();
  }

  @Test
  void attemptsThatKeepMissingASpareNodeAreNoExcuse() {
    failsOverToNodeA();
    receive("critical");
    for (int attempt = 1; attempt <= 2; attempt++) {
      waits(1, "node-b");
      cluster.nowNanos++;
      cluster.commits(new ClusterEvent.RetryBegun("web", "node-c", attempt, "httpd has failed"));
    }

    waits(300, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, false"})
  void aStartIsAwaitedOnlyIfTheSpareNodeFailedInThisOutage(boolean inThisOutage, boolean excused) {
    if (inThisOutage) {
      waits(1);
    }
    failsOverToNodeA();
    cluster.pass(Duration.ofSeconds(1));
    cluster.truth.node("node-a").setRunning("httpd", true);
    receive("critical");

    waits(900, "node-b");

    assertEquals(excused, cluster.broken().isEmpty(), cluster.broken()::toString);
  }

  @ParameterizedTest
  @CsvSource({"alert, true", "move, false"})
  void anOwnerThatHasPassedMayDropClientsOnlyIfTheCheckDoesNotMove(String onFail, boolean excused) {
    passesOutsideCheckOnNodeA(onFail);

    isDropped(600, "node-a", "node-b");

    assertEquals(excused, cluster.broken().isEmpty(), cluster.broken()::toString);
  }

  @Test
  void anEarlierMoveByTheCheckIsNoExcuseOnceTheNewOwnerHasPassed() {
    passesOutsideCheckOnNodeA("move");
    cluster.moves("node-a", "node-b", new Cause.OutsideCheckFailed("node-a"));
    passesOutsideCheck("node-b", "node-a");

    isDropped(600, "node-b", "node-a");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void theReportOfANodeThatFailedTheCheckNeedNotMoveAnUnprovenOwner() {
    passesOutsideCheckOnNodeA("move");
    cluster.moves("node-a", "node-b", new Cause.OutsideCheckFailed("node-a"));

    isDropped(600, "node-b", "node-a");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void anOwnerThatHasNotPassedMustGiveTheGroupBack() {
    passesOutsideCheckOnNodeA("alert");
    cluster.moves("node-a", "node-b", new Cause.NodeRebooted("node-a"));

    isDropped(600, "node-b", "node-a");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void anOwnerThatCannotReachItsReporterMayKeepTheGroup() {
    passesOutsideCheckOnNodeA("alert");
    cluster.moves("node-a", "node-b", new Cause.NodeRebooted("node-a"));

    for (int round = 0; round < 60; round++) {
      cluster.see(new Fact.BackupFailedOutsideCheck("shop", "web", "node-a"));
      isDropped(10, "node-b", "node-a");
    }

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aWrongGuessMustBeUndone() {
    givesGroupBackToNodeA();

    isDropped(600, "node-a", "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void theGroupMayStayAfterAGuessWasUndone() {
    givesGroupBackToNodeA();
    cluster.moves("node-a", "node-b", new Cause.OutsideCheckFailed("node-a"));

    isDropped(600, "node-b", "node-a");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aRestoreExcusesUntilTheSpecIsApplied() {
    receive("critical");
    cluster.see(new Fact.RecordRestored("shop", cluster.version, null));
    waits(600, "node-b");
    assertEquals(List.of(), cluster.broken());

    var apply = OperatorCommand.Apply.ofSpec(cluster.truth.initialSpec());
    cluster.see(new Fact.CommandSucceeded("shop", 1, apply, cluster.nowNanos));
    waits(600, "node-b");

    assertFalse(cluster.broken().isEmpty());
  }

  @Test
  void aCloudThatRefusesIsNoReasonToSayNothing() {
    long nanos = 600 * CheckedCluster.SECOND_NANOS;
    cluster.see(
        new Fact.FaultBegan("shop", new Fault(FaultKind.CLOUD_REFUSES, 0, nanos, 0, 0, 1, 0), ""));

    waits(170, "node-b");

    assertTrue(cluster.broken().getFirst().contains("no critical alert"));
  }

  @Test
  void anOutageOfTheStoreExcusesOnlyWhileItLasts() {
    Fault fault = new Fault(FaultKind.STORE_DOWN, 0, 600 * CheckedCluster.SECOND_NANOS, 0, 0, 1, 0);
    cluster.see(new Fact.FaultBegan("shop", fault, ""));
    waits(700, "node-b");
    assertEquals(List.of(), cluster.broken());

    waits(100, "node-b");
    assertFalse(cluster.broken().isEmpty());
  }

  /** node-a serves under a rule with this score, and loses its gateway. A person knows. */
  private void losesGateway(String score) {
    cluster =
        CheckedCluster.serving(
            new FailoverAndAlertInTime(),
            """
            probes: {uplink: {type: ping, hosts: [10.0.0.1]}}
            constraints: [{type: location, group: web, rule: "uplink < 1", score: %s}]
            """
                .formatted(score));
    cluster.truth.node("node-a").adjustGatewayFaultCount(1);
    receive("critical");
  }

  /**
   * With the usual timeouts, the bound is longer than the owner's time to recover and an attempt.
   */
  private void useShortTimeouts() {
    cluster =
        new CheckedCluster(
            new FailoverAndAlertInTime(),
            yaml -> yaml.replace("start-timeout: 20s", "start-timeout: 5s, stop-timeout: 5s"));
  }

  /** node-b fails its probation, and the group returns to node-a. */
  private void failsOverToNodeA() {
    cluster.moves("node-b", "node-a", new Cause.TakeoverFailed("node-b", "it was paused", true));
  }

  private void assertAttemptIsDueAfter(int seconds) {
    ClusterSpec spec = cluster.truth.initialSpec();
    Duration attempt = TimeLimits.singleAttemptLimit(spec, spec.groups().getFirst());
    assertEquals((double) attempt.plusSeconds(seconds).toSeconds(), measureAcceptedSeconds(), 2);
  }

  private void assertUsualBoundApplies() {
    ClusterSpec spec = cluster.truth.initialSpec();
    Duration usual = TimeLimits.failoverLimit(spec, spec.groups().getFirst());
    assertEquals((double) usual.toSeconds(), measureAcceptedSeconds(), 2);
  }

  /** Returns for how long the checker lets the client wait although node-b could serve it. */
  private double measureAcceptedSeconds() {
    int seconds = 0;
    while (seconds < 3600 && cluster.broken().stream().noneMatch(it -> it.contains("could have"))) {
      waits(1, "node-b");
      seconds++;
    }
    return seconds;
  }

  private void passesOutsideCheckOnNodeA(String onFail) {
    String check = "outside-check: {tcp: 80, on-fail: " + onFail + "}";
    cluster =
        new CheckedCluster(
            new FailoverAndAlertInTime(),
            yaml -> yaml.replace("migration-threshold: 2", check) + "link: {}");
    cluster.truth.machines().forEach(node -> cluster.truth.node(node).setOutOfContact(false, 0));
    cluster.settles("node-a");
    passesOutsideCheck("node-a", "node-b");
    receive("critical");
  }

  /** The check passes on the owner, and an evaluation reads that. */
  private void passesOutsideCheck(String owner, String reporter) {
    cluster.see(new Fact.OutsideCheckRan("shop", "web", owner, true, true));
    cluster.readsPass(owner, reporter);
  }

  /** The group fails over to node-b, which fails the check before it has passed. */
  private void givesGroupBackToNodeA() {
    passesOutsideCheckOnNodeA("alert");
    cluster.moves("node-a", "node-b", new Cause.NodeRebooted("node-a"));
    cluster.moves("node-b", "node-a", new Cause.OutsideCheckFailed("node-b"));
  }

  /** The services answer on the owner, but the client does not get through. */
  private void isDropped(int seconds, String owner, String spare) {
    repeat(
        seconds,
        new Fact.RequestUnanswered("shop", "web", "eip", owner, false, true, 0, List.of(spare)));
  }

  /** The old owner still runs the service, its beats arrive, and a person knows of the outage. */
  private void selfFences(String more) {
    cluster =
        new CheckedCluster(
            new FailoverAndAlertInTime(),
            yaml ->
                yaml.replace("timeout: 8s", "timeout: 30s")
                    + "self-fencing: {after: 4s, do: stop}\n"
                    + more);
    NodeGroundTruth owner = cluster.truth.node("node-a");
    owner.setRunning("httpd", true);
    owner.setOutOfContact(false, 0);
    owner.recordStoredBeat("boot", 1, Long.MAX_VALUE);
    receive("critical");
  }

  /** A second group has the service db. Both nodes are in contact. */
  private void withDatabase(String constraint) {
    String data = "groups:\n  data: {resources: {db: {type: systemd, unit: db}}}\n";
    cluster =
        new CheckedCluster(
            new FailoverAndAlertInTime(),
            yaml -> yaml.replace("groups:\n", data) + "constraints: [" + constraint + "]");
    cluster.truth.machines().forEach(node -> cluster.truth.node(node).setOutOfContact(false, 0));
    receive("critical");
  }

  private void receive(String severity) {
    Map<String, String> attributes = Map.of("group", "web", "severity", severity);
    cluster.see(new Fact.Received("shop", new Alert("1", "shop", "down", "", "{}", attributes)));
  }

  private void waits(int seconds, String... spares) {
    repeat(
        seconds,
        new Fact.RequestUnanswered(
            "shop", "web", "eip", "node-a", false, false, 0, List.of(spares)));
  }

  private void repeat(int seconds, Fact.RequestUnanswered request) {
    for (int i = 0; i < seconds; i++) {
      cluster.nowNanos += CheckedCluster.SECOND_NANOS;
      cluster.see(new Fact.FunctionBegan("shop", 1, Trigger.SCHEDULE));
      cluster.see(request);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, true", "600, false"})
  void aWarningOfANewCheckExcusesOnlyAnOutageThatCameWithItsSpec(int since, boolean excused) {
    Alert alert = new Alert("1", "shop", "down", "httpd is unproven", "{}", Map.of("group", "web"));
    cluster.see(new Fact.Received("shop", alert));
    long sinceNanos = since * CheckedCluster.SECOND_NANOS;

    cluster.pass(Duration.ofMinutes(20));
    cluster.see(new Fact.FunctionBegan("shop", 1, Trigger.SCHEDULE));
    cluster.see(
        new Fact.RequestUnanswered(
            "shop", "web", "eip", "node-a", false, false, sinceNanos, List.of()));

    assertEquals(excused, cluster.broken().isEmpty());
  }
}
