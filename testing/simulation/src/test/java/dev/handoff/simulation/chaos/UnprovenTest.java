package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.TestRecords;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What has never worked takes nothing away. */
final class UnprovenTest extends ScriptedCluster {
  private static final String HTTPD = "httpd: {type: process, command: [/bin/httpd]}";
  private static final String EXPORTER = "exporter: {type: process, command: [/bin/exporter]}";
  private static final String MISTYPED =
      "httpd: {type: process, command: [/bin/httpd], monitor: {tcp: " + Machine.CLOSED_PORT + "}}";

  private final List<String> stops = new ArrayList<>();

  private static String spec(String... services) {
    return """
    cluster: c
    nodes:
      a: {instance: i-1, interface: eni-1}
      b: {instance: i-2, interface: eni-2}
      c: {instance: i-3, interface: eni-3}
    groups: {web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}, %s}}}
    """
        .formatted(String.join(", ", services));
  }

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged changed
        && !changed.running()
        && changed.service().equals("httpd")) {
      stops.add(changed.node());
    }
  }

  private void addExporterThatCannotStart(String... services) {
    start(spec(HTTPD));
    var read = (SpecResult.Valid) SpecReader.read("spec", spec(EXPORTER));
    for (Machine machine : machines.values()) {
      var fault = new Fault(FaultKind.START_FAILS, queue.nowNanos(), 0, 0, 0, 1, 0);
      new NodeFaultInjector(machine, cloud, read.spec()).begin(fault);
    }
    apply(spec(services));
    pass(Duration.ofMinutes(5));
  }

  @Test
  void anAddedServiceThatFailsStopsAndMovesNothing() {
    addExporterThatCannotStart(HTTPD, EXPORTER);

    assertEquals(List.of(), stops);
    assertEquals(List.of(WarningKind.NEVER_PASSED), warnings());
  }

  @Test
  void theTimeInWhichAnAddedServiceHasNeverPassedDoesNotCountAsServed() {
    addExporterThatCannotStart(HTTPD, EXPORTER);

    assertEquals(Why.NEVER_PASSED, record().availabilityOf("web").orElseThrow().unknown());
  }

  @Test
  void theServicesAfterAnAddedOneThatFailsGoOnWithoutIt() {
    addExporterThatCannotStart(EXPORTER, HTTPD);

    assertEquals(List.of("a"), stops);
    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void aGroupFailsOverOnceAlthoughItsAddedServiceFailsEverywhere() {
    addExporterThatCannotStart(HTTPD, EXPORTER);

    fault("a", FaultKind.NODE_CRASH);

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of("a"), stops);
  }

  @Test
  void anOperatorCanMoveAGroupWhoseAddedServiceFailsOnAllNodes() {
    addExporterThatCannotStart(HTTPD, EXPORTER.replace("]}", "], runs: everywhere}"));

    operate(TestRecords.move("web", "b", null));

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void aRouteStaysAtItsGatewayWhileTheMonitorIsUnproven() {
    String route =
        "route, destination: 0.0.0.0/0, tables: [rtb-1], fallback: nat-0123456789abcdef0";
    String good = spec(HTTPD).replace("elastic-ip, allocation: eipalloc-1", route);
    start(good);
    machines.keySet().forEach(node -> operate(new OperatorCommand.Standby(node, true)));
    pass(Duration.ofMinutes(1));

    apply(good.replace(HTTPD, MISTYPED));
    operate(new OperatorCommand.Online("a"));
    pass(Duration.ofMinutes(15));

    assertEquals(List.of("a"), running("httpd"));
    assertNotNull(record().group("web").fallback());
  }

  @Test
  void anAddedServiceIsOrdinaryOnceItHasRun() {
    start(spec(HTTPD));
    apply(spec(HTTPD, EXPORTER));
    pass(Duration.ofMinutes(1));

    assertEquals(List.of(), record().unproven().open());
  }

  @Test
  void aFirstStartThatNeverPassesIsTriedOnceOnEachNode() {
    apply(boot(spec(MISTYPED)));
    pass(Duration.ofHours(3));

    assertEquals(List.of("a", "b"), stops);
    assertEquals(List.of("c"), running("httpd"));
  }

  @Test
  void aFirstStartThatOutlastsItsTimeoutOnEachNodeWarnsOnceAndOnlyIfThatLasts() {
    apply(boot(spec(MISTYPED.replace("}}", "}, start-timeout: 4s}"))));
    pass(Duration.ofSeconds(45));
    assertEquals(List.of("a", "b"), stops);
    assertEquals(List.of(), warnings());

    pass(Duration.ofMinutes(3));

    assertEquals(1, warnings().stream().filter(WarningKind.NEVER_PASSED::equals).count());
  }

  @Test
  void aFailoverDoesNotEndTheWarningAboutAMistypedMonitor() {
    start(spec(HTTPD));
    // The next start waits for the monitor until the timeout.
    apply(spec(MISTYPED.replace("monitor:", "start-timeout: 20s, monitor:")));
    pass(Duration.ofMinutes(1));

    fault("a", FaultKind.NODE_CRASH);

    assertEquals(List.of(), events(ClusterEvent.WarningCleared.class));
  }

  @Test
  void aFailoverWithAMistypedMonitorStaysOnTheNextNode() {
    start(spec(HTTPD));
    apply(spec(MISTYPED));
    pass(Duration.ofMinutes(1));

    fault("a", FaultKind.NODE_CRASH);
    pass(Duration.ofMinutes(10));

    assertEquals(List.of("a"), stops);
    assertEquals(List.of("b"), running("httpd"));
  }

  private List<WarningKind> warnings() {
    return events(ClusterEvent.WarningRaised.class).stream()
        .map(raised -> raised.warning().kind())
        .toList();
  }

  @Test
  void anAddedServiceWithAMistypedMonitorOnlyWarns() {
    start(spec(HTTPD));

    apply(spec(HTTPD, MISTYPED.replace("httpd", "exporter")));
    pass(Duration.ofMinutes(5));

    assertEquals(List.of(WarningKind.NEVER_PASSED), warnings());
  }

  private void startAndMistypeMonitor(String... laterServices) {
    String later = String.join("", laterServices);
    start(spec(HTTPD + later));
    apply(spec(MISTYPED + later));
    pass(Duration.ofMinutes(1));
  }

  @Test
  void aMoveWithAMistypedMonitorPagesNobody() {
    startAndMistypeMonitor();

    operate(TestRecords.move("web", "b", null));

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(), criticalWarnings());
  }

  @Test
  void aFailoverWithAMistypedMonitorPagesNobody() {
    startAndMistypeMonitor();

    fault("a", FaultKind.NODE_CRASH);

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(), criticalWarnings());
  }

  @Test
  void aServiceThatWaitsForAMistypedMonitorPagesWithoutDelay() {
    startAndMistypeMonitor(", " + EXPORTER);

    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofSeconds(58));

    assertEquals(WarningKind.GROUP_DOWN, criticalWarnings().getFirst().kind());
  }

  @Test
  void aLongWaitForAMistypedMonitorPagesNobody() {
    start(spec(HTTPD));
    apply(spec(MISTYPED.replace("}}", "}, start-timeout: 10m}")));
    pass(Duration.ofMinutes(1));

    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofMinutes(15));

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(), criticalWarnings());
  }

  @Test
  void aProvenMonitorThatFailsBesideAMistypedOnePages() {
    String service = "httpd: {type: systemd, unit: httpd, start-timeout: 10m, monitor: [%s]}";
    start(spec(service.formatted("{tcp: 80}")));
    apply(spec(service.formatted("{tcp: 80}, {tcp: 81}")));
    pass(Duration.ofMinutes(1));
    begin("b", FaultKind.SERVICE_AILS, 0);

    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(75));

    assertEquals(WarningKind.GROUP_DOWN, criticalWarnings().getFirst().kind());
  }

  @Test
  void anUnprovenMonitorDoesNotDeferThePageForAHungStart() {
    start(spec(HTTPD));
    apply(spec(MISTYPED.replace("}}", "}, start-timeout: 10m}")));
    pass(Duration.ofMinutes(1));
    begin("b", FaultKind.START_HANGS);

    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofSeconds(58));

    assertEquals(WarningKind.GROUP_DOWN, criticalWarnings().getFirst().kind());
  }
}
