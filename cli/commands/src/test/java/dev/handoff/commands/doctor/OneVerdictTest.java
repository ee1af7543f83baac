package dev.handoff.commands.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.handoff.commands.status.StatusCommand;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.serving.Serving;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EventLog;
import dev.handoff.dispatch.Metrics;
import dev.handoff.dispatch.ScheduledChecks;
import dev.handoff.dispatch.ScheduledChecks.Findings;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Score;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import dev.handoff.ui.status.ExplanationText;
import dev.handoff.ui.status.JournalMessages;
import dev.handoff.ui.status.StatusText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Status, the dashboard, doctor and the schedule say the same. The cloud and nodes are fakes. */
final class OneVerdictTest {

  private final List<DeniedCall> denied = new ArrayList<>();
  private final List<String> sourceChecked = new ArrayList<>();
  private final List<NetworkFinding> findings = new ArrayList<>();
  private final List<String> log = Collections.synchronizedList(new ArrayList<>());

  @ParameterizedTest
  @CsvSource({
    "first-start,           '',     true",
    "first-start,           node-b, false",
    "first-start,           node-a, true",
    "failover,              '',     false",
    "stopped-everywhere,    '',     false",
    "backup-check-skipped, '',     true",
    "backup-check-failed,  '',     false"
  })
  void allFourAgreeOnWhetherTheGroupCanFailOver(String scene, String untagged, boolean can)
      throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after(scene);
    if (!untagged.isEmpty()) {
      untag(untagged);
    }

    schedule(cluster, 2);

    SimulatedClient client = new SimulatedClient(cluster);
    String status = String.join("\n", StatusText.lines(client.status()));
    String page = client.headline();
    Check doctor = doctor(client).getFirst();
    assertEquals(
        Map.of("status", can, "dashboard", can, "doctor", can, "schedule", can),
        Map.of(
            "status",
            status.matches("(?s).*backup +node-. can take over.*"),
            "dashboard",
            page.contains("one more may fail"),
            "doctor",
            doctor.outcome() == Check.Outcome.OK,
            "schedule",
            unprotected() == 0),
        status + "\n" + page + "\n" + doctor);
    assertEquals(can, !status.contains("cannot fail over") && !status.contains("DOWN"), status);
  }

  @Test
  void nobodyMissesABackupForAGroupThatTheSpecConfinesToOneNode() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("first-start");
    SimulatedClient client = new SimulatedClient(cluster);
    var onlyA = new Constraint.OnNode("web", "node-a", Score.ZERO);
    client.operate(
        OperatorCommand.Apply.ofSpec(
            cluster.spec().withSymmetric(false).withConstraints(List.of(onlyA))));
    int mails = cluster.subjects().size();

    schedule(cluster, 20);

    assertEquals(
        "Cluster cluster-1: OK, everything is served",
        StatusText.lines(client.status()).getFirst());
    assertEquals(Check.Outcome.OK, doctor(client).getFirst().outcome());
    assertEquals(0, unprotected());
    assertEquals(mails, cluster.subjects().size());
    String screens = client.headline() + client.explain("web");
    assertFalse(screens.contains("cannot fail over"), screens);
  }

  @Test
  void explainNamesTheCloudsObstacleToAFailover() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("first-start");
    untag("node-b");

    schedule(cluster, 2);

    String why = new SimulatedClient(cluster).explain("web").why().toString();
    assertTrue(why.contains("It cannot fail over (node-b: the cloud denies"), why);
  }

  @Test
  void everyScreenBeginsWithTheOpenPage() throws ClusterClientException {
    SimulatedClient client = new SimulatedClient(pagedOutage());

    String page = "critical alert group-down: no node serves web .*'handoff manual group-down'.*";
    assertLinesMatch(
        List.of("x " + page, "x " + page, "(?s).*" + page + "web is not served.*"),
        List.of(
            StatusText.lines(client.status()).get(1),
            ExplanationText.renderLines(client.explain("web")).getFirst(),
            client.headline()));
    assertEquals(
        "group-down",
        StatusCommand.toJsonLine(client.status())
            .getAsJsonArray("alerts")
            .get(0)
            .getAsJsonObject()
            .get("kind")
            .getAsString());
  }

  @Test
  void aPageThatAwaitsItsAllClearIsShownButIsNoOutage() throws ClusterClientException {
    SimulatedCluster cluster = pagedOutage();
    cluster.reboot("node-a");
    cluster.reboot("node-b");
    for (int beat = 0; beat < 10; beat++) {
      cluster.passABeat();
    }

    assertLinesMatch(
        List.of("Cluster cluster-1: DEGRADED", "! critical alert group-down: web recovered at .*"),
        StatusText.lines(new SimulatedClient(cluster).status()).subList(0, 2));
  }

  @Test
  void aGroupIsNotCalledDownWhileItsGatewayServes() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("at-the-gateway");
    schedule(cluster, 2);
    SimulatedClient client = new SimulatedClient(cluster);

    String all =
        StatusText.lines(client.status())
            + client.headline()
            + client.explain("web")
            + doctor(client)
            + cluster.subjects();
    assertFalse(all.contains("not served"), all);
    assertTrue(all.contains("web is served by the NAT gateway"), all);
    assertEquals(0, StatusCommand.exitCode(List.of(client.status())));
  }

  private SimulatedCluster pagedOutage() {
    SimulatedCluster cluster = SimulatedCluster.after("stopped-everywhere");
    schedule(cluster, 1);
    return cluster;
  }

  @Test
  void aLostTagIsMailedOnceAndSoIsItsReturn() {
    SimulatedCluster cluster = SimulatedCluster.after("first-start");
    int before = cluster.subjects().size();
    untag("node-a");
    untag("node-b");

    schedule(cluster, 10);
    denied.clear();
    schedule(cluster, 5);

    assertEquals(
        List.of(
            "cluster-1/web: 203.0.113.10 is served, but the cloud would deny a failover (for 60 s)",
            "cluster-1/web: 203.0.113.10 is served; alert cleared (the cloud would deny a failover of web)"),
        cluster.subjects().stream().skip(before).toList());
  }

  @ParameterizedTest
  @CsvSource({"node-a, true", "node-b, false"})
  void aSourceCheckOnAnyNodeDegradesTheStatusAndNamesTheFix(String node, boolean advisesMove)
      throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("routed");
    String eni = String.valueOf(cluster.spec().node(node).orElseThrow().networkInterface());
    sourceChecked.add(eni);
    findings.add(NetworkFinding.fail(NetworkFinding.Check.SOURCE_CHECK, eni, "it is on", ""));

    schedule(cluster, 1);

    String status = String.join(" ", StatusText.lines(new SimulatedClient(cluster).status()));
    assertTrue(status.startsWith("Cluster cluster-1: DEGRADED"), status);
    assertTrue(status.contains("source_dest_check = false"), status);
    assertEquals(advisesMove, status.contains("handoff move web"), status);
  }

  @Test
  void aFailedCheckOfTheCloudDegradesTheStatusAndNamesTheFix() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("first-start");
    findings.add(
        NetworkFinding.fail(
                NetworkFinding.Check.RESOURCES, "eni-b", "eni-b is detached", "attach it")
            .withNode("node-b"));

    schedule(cluster, 1);

    String status = String.join(" ", StatusText.lines(new SimulatedClient(cluster).status()));
    assertTrue(status.startsWith("Cluster cluster-1: DEGRADED"), status);
    assertTrue(status.contains("eni-b is detached; fix: attach it"), status);
  }

  @Test
  void aServiceThatRunsEverywhereIsNeverCalledStopped() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("blocked-everywhere");
    SimulatedClient client = new SimulatedClient(cluster);

    List<String> all = new ArrayList<>(StatusText.lines(client.status()));
    client.history(100).stream().map(JournalMessages::describe).forEach(all::add);
    all.addAll(client.explain("web").why());
    all.addAll(cluster.subjects());

    String text = String.join("\n", all);
    assertTrue(text.contains("httpd blocked but left running"), text);
    assertFalse(text.contains("stopped") || text.contains("not served"), text);
  }

  @Test
  void aFailoverHasOneDurationFromTheFaultUntilItIsServed() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("node-unreachable-and-back");
    SimulatedClient client = new SimulatedClient(cluster);
    List<JournalEntry> journal = client.history(100);

    String mails = String.join("\n", cluster.subjects());
    String history = journal.stream().map(JournalMessages::describe).toList().toString();
    String page = HandoverFinder.findAll(journal).getLast().describe();
    String report = ReportPage.renderHtml(HandoverReport.of(client, null, null));

    assertTrue(mails.contains("node-a -> node-b in 6 s"), mails);
    assertTrue(history.contains("6 s after the fault"), history);
    assertTrue(page.contains("node-a → node-b in 6 s"), page);
    assertTrue(report.contains("<h1>web: moved node-a → node-b in 6 s"), report);
  }

  @ParameterizedTest
  @CsvSource({"outside-check-blocked, true", "outside-check-passed, false", "first-start, false"})
  void doctorWarnsOfAnOutsideCheckThatHasNeverPassed(String scene, boolean warns)
      throws ClusterClientException {
    List<Check> checks = doctor(new SimulatedClient(SimulatedCluster.after(scene)));

    assertEquals(
        warns
            ? List.of("cluster-1: the outside-check of web has never passed on node-a")
            : List.of(),
        checks.stream().filter(c -> c.outcome() == Check.Outcome.WARN).map(Check::found).toList());
  }

  private void untag(String node) {
    denied.add(new DeniedCall("eip", node, "AssociateAddress of 203.0.113.10 to " + node));
  }

  private void schedule(SimulatedCluster cluster, int minutes) {
    Dispatcher function =
        new Dispatcher(
            cluster.ports(),
            _ -> List.of(),
            new ScheduledChecks(
                cluster.ports().store(),
                _ -> Optional.of(new Findings(denied, sourceChecked, List.of())),
                _ -> findings),
            Metrics.NONE);
    for (int i = 0; i < minutes; i++) {
      cluster.passAMinute();
      function.runScheduled(new EventLog(log::add, "request"));
    }
  }

  private int unprotected() {
    String line = log.stream().filter(each -> each.contains("unprotected")).toList().getLast();
    return JsonParser.parseString(line).getAsJsonObject().get("unprotected").getAsInt();
  }

  private static List<Check> doctor(SimulatedClient client) throws ClusterClientException {
    Ports ports = client.cluster().ports();
    var spec = client.record().spec();
    var places = Serving.placesByAddress(ports.addresses().locate(spec, spec.addresses().toList()));
    var serving =
        new Serving(client.record(), ports.channel().read(spec), places, ports.time().now());
    return VerdictChecks.checkGroups(spec, serving);
  }
}
