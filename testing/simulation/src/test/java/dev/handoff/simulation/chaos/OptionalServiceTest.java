package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service that has {@code critical: false}, like all after it, bars no node and pages nobody. */
final class OptionalServiceTest extends ScriptedCluster {

  private static final int EXPORTER = 1;

  private static final String EVERYWHERE =
      """
      cluster: c
      link: {}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          outside-check: {tcp: 80, on-fail: alert}
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, start-timeout: 20s}
            exporter: {type: systemd, unit: exporter, critical: false, runs: everywhere}
      """;

  private static final String ON_OWNER = EVERYWHERE.replace(", runs: everywhere", "");

  private static final String ALERTS = "alerts: {topic: 'arn:aws:sns:eu-west-1:123456789012:t'}";

  private final List<String> mails = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.Received received) {
      mails.add(received.alert().subject());
    }
  }

  /** Crashes a service and keeps it from starting again. */
  private void breakService(String node, int service) {
    begin(node, FaultKind.START_FAILS, service);
    begin(node, FaultKind.SERVICE_CRASH, service).run();
    pass(Duration.ofMinutes(2));
  }

  private void powerOff(String node) {
    Objects.requireNonNull(machines.get(node)).powerOff("is off");
  }

  private List<WarningKind> pages() {
    return criticalWarnings().stream().map(Warning::kind).toList();
  }

  @Test
  void aBackupOnWhichItIsDownTakesOverWithoutAPage() {
    start(EVERYWHERE);
    breakService("b", EXPORTER);

    powerOff("a");

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(), pages());
  }

  @Test
  void thatBackupCountsAsAbleToTakeOverEvenIfItIsDownOnTheOwnerToo() {
    start(EVERYWHERE);

    breakService("a", EXPORTER);
    breakService("b", EXPORTER);

    assertTrue(PlacementPreview.of(evidence()).couldTakeOver("web", "b"));
  }

  @Test
  void anOperatorCanMoveTheGroupToThatBackup() {
    start(EVERYWHERE);
    breakService("b", EXPORTER);

    Operator.Reply reply = operate(TestRecords.move("web", "b", null));

    assertInstanceOf(Operator.Reply.Done.class, reply);
    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void itsFailureOnTheOwnerPagesNobody() {
    start(ON_OWNER);

    breakService("a", EXPORTER);

    assertEquals(List.of(), pages());
  }

  @Test
  void itsRetryAfterACleanupIsNoOutage() {
    start(ON_OWNER);
    breakService("b", EXPORTER);
    breakService("a", EXPORTER);

    operate(new OperatorCommand.Cleanup("web", null));
    pass(Duration.ofMinutes(2));

    assertTrue(
        events(ClusterEvent.HandoverBegun.class).stream()
            .anyMatch(begun -> begun.cause() instanceof Cause.OptionalRetry));
    assertEquals(List.of(), events(ClusterEvent.OutageEnded.class));
  }

  @Test
  void itsEndlessRestartsDoNotFailATakeover() {
    start(ON_OWNER + "defaults: {migration-threshold: 0}");
    begin("b", FaultKind.START_FAILS, EXPORTER);

    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(3));

    assertEquals(List.of(), events(ClusterEvent.StartFailed.class));
    assertFalse(record().isHandingOver());
  }

  @Test
  void theOutsideCheckStillPagesWhileItIsStopped() {
    start(ON_OWNER);
    breakService("a", EXPORTER);

    fault("a", FaultKind.DROPS_CLIENTS);

    assertEquals(List.of(WarningKind.GROUP_DOWN), pages());
  }

  @Test
  void aGroupWithNoServiceRunningStillPages() {
    start(
        ON_OWNER
            .replace("20s}", "20s, critical: false}")
            .replace("    outside-check: {tcp: 80, on-fail: alert}\n", ""));

    breakService("a", 0);

    assertEquals(List.of(WarningKind.GROUP_DOWN), pages());
  }

  @Test
  void aServiceBeforeACriticalOneIsNotOptional() {
    start(EVERYWHERE + "      logger: {type: systemd, unit: logger}\n");

    breakService("b", EXPORTER);

    assertFalse(PlacementPreview.of(evidence()).couldTakeOver("web", "b"));
  }

  @Test
  void theOnlyServiceIsNotOptional() {
    apply(
        boot(
            EVERYWHERE
                .replace("    outside-check: {tcp: 80, on-fail: alert}\n", "")
                .replaceFirst(" *httpd: .*\n", "")));
    pass(Duration.ofMinutes(1));

    breakService("b", 0);

    assertFalse(PlacementPreview.of(evidence()).couldTakeOver("web", "b"));
  }

  @Test
  void itsRepeatedFailureIsNotAnnouncedAsARecovery() {
    start(ON_OWNER);
    breakService("a", EXPORTER);

    pass(Duration.ofMinutes(30));

    assertEquals(1, events(ClusterEvent.OwnerChanged.class).size());
  }

  @Test
  void itsHungStartDoesNotHoldUpAHandover() {
    start(ON_OWNER);
    begin("b", FaultKind.START_HANGS, EXPORTER);

    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofSeconds(40));

    assertEquals("b", events(ClusterEvent.OwnerChanged.class).getLast().to());
  }

  /** Returns a spec in which the group db depends on the group that has the optional service. */
  private static String withDependentGroup(String constraint, String groupName) {
    return (ON_OWNER
            + """
              db: {resources: {store: {type: systemd, unit: store, start-timeout: 20s}}}
            constraints: [{%s}]
            """
                .formatted(constraint))
        .replace("web", groupName);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          type: order, first: web, then: db                        | web
          type: colocation, group: db, with: web, score: INFINITY  | web
          type: colocation, group: db, with: web, score: INFINITY  | httpd
          """)
  void itsFailureLeavesADependentGroupAlone(String constraint, String groupName) {
    start(withDependentGroup(constraint, groupName));
    int handovers = events(ClusterEvent.HandoverBegun.class).size();

    breakService("a", EXPORTER);

    assertEquals(1, running("store").size());
    assertEquals(handovers, events(ClusterEvent.HandoverBegun.class).size());
  }

  @Test
  void aDependentGroupDoesNotWaitForItsHungStart() {
    start(withDependentGroup("type: order, first: web, then: db", "web"));
    begin("b", FaultKind.START_HANGS, EXPORTER);

    powerOff("a");

    assertEquals(List.of("b"), running("store"));
    assertEquals(List.of(), pages());
  }

  @Test
  void aGroupThatDependsOnTheServiceItselfStopsWithIt() {
    start(withDependentGroup("type: order, first: exporter, then: db", "web"));

    breakService("a", EXPORTER);

    assertEquals(List.of(), running("store"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whileItStaysBrokenItMailsOnceADay(boolean runsEverywhere) {
    start((runsEverywhere ? EVERYWHERE : ON_OWNER) + ALERTS);
    mails.clear();

    breakService("a", EXPORTER);
    pass(Duration.ofHours(25));

    assertEquals(2, mails.size(), mails::toString);
    assertTrue(mails.getLast().contains("it runs without exporter"), mails::toString);
  }

  @Test
  void ifItDiesAfterEachStartItsMailsEndToo() {
    crashAfterEachStartForAnHour();

    pass(Duration.ofHours(2));

    assertEquals(List.of(), mails);
  }

  @Test
  void itsRetriesDoNotHideARealFailover() {
    crashAfterEachStartForAnHour();
    pass(Duration.ofHours(2));

    powerOff("a");
    pass(Duration.ofMinutes(2));

    assertTrue(mails.stream().anyMatch(mail -> mail.contains("moved a -> b")), mails::toString);
  }

  private void crashAfterEachStartForAnHour() {
    start(ON_OWNER + ALERTS);
    begin("a", FaultKind.SERVICE_FLAPS, EXPORTER);
    begin("a", FaultKind.SERVICE_CRASH, EXPORTER).run();
    pass(Duration.ofHours(1));
    mails.clear();
  }

  @Test
  void aNewFailureAfterItsRecoveryMailsAgain() {
    start(ON_OWNER + ALERTS);
    Runnable repair = begin("a", FaultKind.START_FAILS, EXPORTER);
    begin("a", FaultKind.SERVICE_CRASH, EXPORTER).run();
    pass(Duration.ofMinutes(2));
    repair.run();
    pass(Duration.ofMinutes(15));
    mails.clear();

    breakService("a", EXPORTER);

    assertEquals(1, mails.size(), mails::toString);
  }
}
