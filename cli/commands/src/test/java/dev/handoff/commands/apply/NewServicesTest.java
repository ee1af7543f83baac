package dev.handoff.commands.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The first spec meets a pair in which node-a has the address, and both nodes should run a proxy.
 */
final class NewServicesTest {

  private static final String SPEC =
      """
      cluster: shop
      nodes: {node-a: {instance: i-1, interface: eni-1}, node-b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            proxy: {type: systemd, unit: proxy, runs: everywhere}
            ip: {type: private-ip, address: 10.0.0.50, prefix: 24}
      """;

  private static final String PROBE = "probes: {ready: {type: command, command: [/bin/ready]}}";

  private static final String FORBIDDEN = "beacon.yaml does not allow it";
  private static final ResourceReport UNINSPECTED =
      ResourceReport.basic("proxy", State.UNKNOWN, 0, FORBIDDEN);
  private static final ResourceReport NOT_STARTED =
      ResourceReport.basic("proxy", State.FAILED, ResourceReport.FATAL, "cannot bind");

  private final SimulatedCluster cluster = SimulatedCluster.beforeTheFirstApply(read(SPEC));
  private final SimulatedClient client = new SimulatedClient(cluster);
  private final List<String> warnings = new ArrayList<>();

  @Test
  void nodesThatRunEverythingNeedNoWord() throws Exception {
    applyFirst(SPEC);

    assertEquals(List.of(), warnings);
  }

  @Test
  void aNodeThatCannotInspectAServiceIsNamed() {
    cluster.report("node-b", UNINSPECTED);

    var error = assertThrows(ClusterClientException.class, () -> applyFirst(SPEC));

    assertEquals(1, error.getExitCode());
    assertEquals("proxy cannot be checked on node-b: " + FORBIDDEN, firstLine(error));
  }

  @Test
  void theFirstStartWaitsUntilThatNodeIsRepaired() throws Exception {
    cluster.report("node-b", UNINSPECTED);
    assertThrows(ClusterClientException.class, () -> applyFirst(SPEC));
    cluster.passAMinute();
    assertTrue(client.record().group("web").isNew());

    cluster.report("node-b", ResourceReport.basic("proxy", State.RUNNING, 0, null));
    cluster.passAMinute();

    assertEquals("node-a", client.record().group("web").owner());
  }

  @Test
  void aNodeThatMayNeverHaveTheGroupDoesNotDelayIt() throws Exception {
    cluster.report("node-b", UNINSPECTED);

    applyFirst(
        SPEC + "constraints: [{type: location, group: web, node: node-b, score: -INFINITY}]");

    assertEquals("node-a", client.record().group("web").owner());
  }

  @Test
  void aBackupThatCannotStartTheProxyGetsBothRemediesAndTheOwnerServes() throws Exception {
    cluster.report("node-b", NOT_STARTED);

    applyFirst(SPEC);

    assertEquals("node-a", client.record().group("web").owner());
    for (String part :
        List.of("web cannot fail over", "cannot bind", "'transparent'", "remove 'runs'")) {
      assertTrue(warnings.getFirst().contains(part), warnings::toString);
    }
  }

  @Test
  void aProxyThatStartsNowhereLeavesTheAddressAlone() throws Exception {
    cluster.report("node-a", NOT_STARTED);
    cluster.report("node-b", NOT_STARTED);

    var error = assertThrows(ClusterClientException.class, () -> applyFirst(SPEC));

    assertEquals("proxy cannot start on node-a: cannot bind", firstLine(error));
    assertTrue(client.record().group("web").isNew());
  }

  @Test
  void theFirstStartIsNotSaidToWaitOnceTheGroupIsMovedToAnotherNode() throws Exception {
    cluster.assignAddressesTo("node-a");
    cluster.report("node-a", NOT_STARTED);
    assertThrows(ClusterClientException.class, () -> applyFirst(SPEC));
    assertFalse(findErrors().isEmpty());
    var move =
        RuntimeConstraint.withoutRequester("web", "node-b", RuntimeConstraint.Kind.MOVE, null);

    assertEquals(Set.of(), findErrors(move));
  }

  private Set<String> findErrors(RuntimeConstraint... constraints) throws ClusterClientException {
    return new ServiceFindings(
            client.record().withConstraints(List.of(constraints)),
            client.status(),
            Set.of("proxy"),
            List.of())
        .errors();
  }

  @Test
  void anAddedServiceThatANodeForbidsFailsEachApply() throws Exception {
    applyFirst(SPEC);
    cluster.report(
        "node-b",
        new ResourceReport(
            "app", State.STOPPED, 0, null, null, FORBIDDEN, null, null, false, null, null));
    cluster.report("node-a", ResourceReport.basic("app", State.STOPPED, 0, null));
    String next = SPEC + "      app: {type: process, command: [/usr/bin/app]}\n";

    for (int attempt = 0; attempt < 2; attempt++) {
      var error = assertThrows(ClusterClientException.class, () -> applyNext(next));
      assertEquals("app cannot start on node-b: " + FORBIDDEN, firstLine(error));
    }
  }

  @Test
  void aServiceThatBeginsToRunOnTheBackupCountsAsNew() throws Exception {
    String exclusive = SPEC.replace(", runs: everywhere", "");
    cluster.report("node-b", ResourceReport.basic("proxy", State.STOPPED, 0, null));
    applyFirst(exclusive);

    assertEquals(Set.of("proxy"), NewServices.find(client, read(SPEC)).names());
  }

  @Test
  void aServiceThatHasRunDoesNotFailALaterApply() throws Exception {
    applyFirst(SPEC);
    cluster.report("node-b", UNINSPECTED);

    applyNext(SPEC + "limits: {max-moves: 9}");

    assertEquals(List.of(), warnings);
  }

  @Test
  void aProbeThatANodeForbidsIsAWarningAlthoughItsOldValueRemains() throws Exception {
    applyWithAProbeThatRunsOnAllNodes();
    cluster.failProbe("node-b", "ready", FORBIDDEN);

    applyNext(SPEC + PROBE.replace("/bin/ready", "/bin/other"));

    assertEquals(List.of("probe ready cannot be checked on node-b: " + FORBIDDEN), warnings);
  }

  @Test
  void theValueOfAProbesOldDefinitionIsNoReportOnTheNewOne() throws Exception {
    applyWithAProbeThatRunsOnAllNodes();
    cluster.delayPlans("node-b");

    applyNext(SPEC + PROBE.replace("/bin/ready", "/bin/other"));

    assertEquals(
        List.of("node-b has not reported on probe ready yet; see 'handoff status'"), warnings);
  }

  @Test
  void aProbeThatRunsOnAllNodesIsNoWarning() throws Exception {
    applyWithAProbeThatRunsOnAllNodes();

    assertEquals(List.of(), warnings);
  }

  @Test
  void aProbeWithoutAResultIsAwaitedAndThenReportedAsPending() throws Exception {
    applyFirst(SPEC);
    cluster.measure("node-a", "ready", "1");

    applyNext(SPEC + PROBE);

    assertEquals(
        List.of("node-b has not reported on probe ready yet; see 'handoff status'"), warnings);
  }

  private void applyWithAProbeThatRunsOnAllNodes() throws ClusterClientException {
    applyFirst(SPEC);
    cluster.measure("node-a", "ready", "1");
    cluster.measure("node-b", "ready", "0");
    applyNext(SPEC + PROBE);
  }

  private void applyFirst(String yaml) throws ClusterClientException {
    cluster.report("node-a", ResourceReport.basic("ip", State.RUNNING, 0, null));
    apply(yaml, new NewServices(client, Set.of("proxy", "ip"), List.of()));
  }

  private void applyNext(String yaml) throws ClusterClientException {
    apply(yaml, NewServices.find(client, read(yaml)));
  }

  private void apply(String yaml, NewServices services) throws ClusterClientException {
    client.operate(OperatorCommand.Apply.ofSpec(read(yaml)));
    cluster.confirmDrops();
    cluster.passAMinute();
    services.verifyOnNodes(cluster.ports().time(), warnings::add);
  }

  private static String firstLine(Exception error) {
    return String.valueOf(error.getMessage()).lines().findFirst().orElseThrow();
  }

  private static ClusterSpec read(String yaml) {
    SpecResult read = SpecReader.read("cluster.yaml", yaml);
    return assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
  }

  @Test
  void aProxyThatCannotStartWhereTheAddressIsFailsTheApplyAndNamesStandby() {
    cluster.assignAddressesTo("node-a");
    cluster.report("node-a", NOT_STARTED);

    var error = assertThrows(ClusterClientException.class, () -> applyFirst(SPEC));

    assertEquals(1, error.getExitCode());
    assertTrue(
        String.valueOf(error.getMessage()).contains("'handoff standby node-a'"), error::getMessage);
  }
}
