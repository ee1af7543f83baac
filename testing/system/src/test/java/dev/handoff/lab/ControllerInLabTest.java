package dev.handoff.lab;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.MemoryNodeChannel;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.cloud.EmbeddedCloud;
import dev.handoff.lab.net.LabLink;
import dev.handoff.lab.node.LabMachine;
import dev.handoff.testing.Slow;
import dev.handoff.ui.http.LocalHttpServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Changes of the spec, outages of the store and false beats, with real beacons and real services.
 * Each test begins with the service on oak. Whenever a test waits, it also checks that the service
 * does not run twice.
 */
@Slow
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class ControllerInLabTest {

  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 500ms, timeout: 6s}
      self-fencing: {after: 4s, do: stop}
      nodes: {oak: {instance: i-0aaaaaaaaaaaaaaaa}, elm: {instance: i-0bbbbbbbbbbbbbbbb}}
      groups:
        web:
          resource-stickiness: 100
          resources:
            app: {type: process, command: [sleep, "600"], stop-timeout: 1s}
      constraints: [{type: location, group: web, node: oak, score: 10}]
      """;

  private static final String LINKED = SPEC + "link: {timeout: 1500ms}\n";

  private final List<String> journal = new CopyOnWriteArrayList<>();
  private final List<String> poweredOff = new CopyOnWriteArrayList<>();
  private LocalHttpServer server;
  private Lab lab;
  private Ports ports;
  private long firstEpoch;

  @AfterEach
  void stop() {
    lab.close();
    server.close();
  }

  @Test
  void ownerThatMissesShorterTimesIsWaitedForByItsOwn() throws IOException {
    start(SPEC.replace("timeout: 6s", "timeout: 17s").replace("after: 4s", "after: 14s"));
    lab.setConnected("oak", LabLink.STORE, false);

    apply(SPEC);

    waitUntil(() -> running().equals(List.of("elm")));
  }

  @Test
  void shorterBeatMovesNothingInAHealthyCluster() throws IOException {
    start(SPEC);
    apply(
        SPEC.replace("500ms, timeout: 6s", "25s, timeout: 60s").replace("after: 4s", "after: 50s"));
    waitUntil(() -> beat("oak").sent().isBefore(Instant.now().minusSeconds(3)));

    apply(SPEC);
    machine("elm").powerOff();
    machine("elm").boot(); // So elm reads the new plan long before oak does.

    assertOnlyOakServesFor(Duration.ofSeconds(16));
  }

  @Test
  void renamedServiceStartsOnlyAfterItHasStoppedUnderItsFormerName() throws IOException {
    String slow =
        SPEC.replace(
                "[sleep, \"600\"], stop-timeout: 1s",
                "[sh, -c, \"trap '' TERM; exec sleep 600\"], stop-timeout: 6s")
            .replace("500ms, timeout: 6s", "500ms, timeout: 12s");
    start(slow);

    String renamed =
        slow.replace("web", "shop").replace("app", "store").replace("node: oak", "node: elm");

    apply(renamed);

    waitUntil(() -> running().equals(List.of("elm")));
  }

  @Test
  void maintenanceDuringFailsafeKeepsTheServiceUp() throws IOException {
    start(LINKED);
    waitUntil(() -> hasHealthyLink("oak") && hasHealthyLink("elm"));
    lab.setConnected("oak", LabLink.STORE, false);
    waitUntil(
        () -> lab.alerts().stream().anyMatch(a -> a.subject().contains("cannot reach the store")));

    operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertOnlyOakServesFor(Duration.ofSeconds(8));
  }

  @Test
  void nodeThatHasShutDownDoesNotKeepTheOwnerFromFailsafe() throws IOException {
    start(LINKED.replace("nodes: {", "nodes: {ash: {}, "));
    waitUntil(() -> hasHealthyLink("oak") && hasHealthyLink("elm"));
    machine("ash").shutDown();
    waitUntil(
        () -> lab.record().orElseThrow().node("ash").presence() == NodeRecord.Presence.SHUT_DOWN);
    assertOnlyOakServesFor(Duration.ofSeconds(3));

    lab.setConnected("oak", LabLink.STORE, false);
    lab.setConnected("elm", LabLink.STORE, false);

    assertOnlyOakServesFor(Duration.ofSeconds(8));
  }

  @Test
  void groupFailsOverAfterABeatWithTheHighestEpoch() throws IOException {
    start(SPEC);
    forge("elm", json -> json.replaceFirst("\"epoch\":\\d+", "\"epoch\":" + Long.MAX_VALUE));

    machine("oak").powerOff();

    waitUntil(() -> running().equals(List.of("elm")));
    assertEquals(firstEpoch + 1, web().epoch(), journal::toString);
  }

  @Test
  void falseReportOfTheBackupDoesNotPowerTheOwnerOff() throws IOException {
    start(LINKED + "fence: stop\n");
    waitUntil(() -> hasHealthyLink("oak") && hasHealthyLink("elm"));

    waitUntil(() -> {
      Beat oak = beat("oak");
      String lost =
          "\"lost\",\"beat\":{\"boot\":\"%s\",\"sequence\":%d}"
              .formatted(oak.boot(), oak.sequence());
      forge("elm", json -> json.replace("\"up\"", lost));
      return web().epoch() > firstEpoch;
    });

    waitUntil(() -> web().phase() instanceof Phase.Settled);
    assertEquals(List.of(), poweredOff, journal::toString);
  }

  private void start(String yaml) throws IOException {
    server = LocalHttpServer.open();
    lab =
        Lab.start(
            OperatorCommand.Apply.ofSpec(spec(yaml)),
            Set.of(),
            (alerts, urgent, machines) -> {
              EmbeddedCloud cloud =
                  new EmbeddedCloud(
                      server,
                      alerts,
                      urgent,
                      node ->
                          machines
                              .apply(node)
                              .map(machine ->
                                  () -> {
                                    poweredOff.add(node);
                                    machine.powerOff();
                                  }));
              ports = cloud.ports();

              return cloud;
            },
            Duration.ofSeconds(1),
            new Listener());
    // On a busy machine the first start may not wait for oak.
    waitUntil(() ->
        lab.record().orElseThrow().node("oak").presence() == NodeRecord.Presence.ONLINE
            && lab.record().orElseThrow().node("elm").presence() == NodeRecord.Presence.ONLINE
            && web().phase() instanceof Phase.Settled);
    if (!"oak".equals(web().owner())) {
      operate(TestRecords.move("web", "oak", null));
      waitUntil(() -> running().equals(List.of("oak")) && web().phase() instanceof Phase.Settled);
      operate(new OperatorCommand.Clear("web", null));
    }
    firstEpoch = web().epoch();
  }

  private static ClusterSpec spec(String yaml) {
    SpecResult read = SpecReader.read("spec", yaml);
    return assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
  }

  private void apply(String yaml) {
    operate(OperatorCommand.Apply.ofSpec(spec(yaml)));
  }

  private void operate(OperatorCommand command) {
    assertInstanceOf(Operator.Reply.Done.class, lab.runOperatorCommand(command, "test"));
  }

  /** Writes a changed copy of a node's beat, and has an evaluation read it. */
  private void forge(String node, UnaryOperator<String> change) {
    String beat = change.apply(Json.write(beat(node)));
    ((MemoryNodeChannel) ports.channel()).storeBeat(MemoryNodeChannel.key("c", node), beat);
    new Evaluation(ports).run("c", Trigger.BEAT);
  }

  private void waitUntil(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofSeconds(90))
        .pollInterval(Duration.ofMillis(50))
        .failFast(() -> assertTrue(running().size() < 2, () -> "it runs twice: " + journal))
        .until(condition);
  }

  private void assertOnlyOakServesFor(Duration time) {
    await()
        .during(time)
        .atMost(time.plusSeconds(30))
        .failFast(() -> assertEquals(List.of("oak"), running(), journal::toString))
        .until(() -> true);
    assertEquals(firstEpoch, web().epoch(), journal::toString);
  }

  /** Returns the nodes on which the service's process exists, under either name. */
  private List<String> running() {
    return Stream.of("oak", "elm", "ash")
        .filter(node ->
            lab.machine(node)
                .filter(m -> m.isServiceRunning("app") || m.isServiceRunning("store"))
                .isPresent())
        .toList();
  }

  private boolean hasHealthyLink(String node) {
    return lab.newestBeat(node).map(Beat::link).filter(LinkReport::isHealthy).isPresent();
  }

  private Beat beat(String node) {
    return lab.newestBeat(node).orElseThrow();
  }

  private LabMachine machine(String node) {
    return lab.machine(node).orElseThrow();
  }

  private Assignment web() {
    return lab.record().orElseThrow().group("web");
  }

  private final class Listener implements LabListener {
    @Override
    public void onEvent(JournalEntry entry) {
      journal.add(entry.details().toString());
    }

    @Override
    public void onAlert(Alert alert) {}

    @Override
    public void onError(String what) {
      journal.add(what);
    }
  }
}
