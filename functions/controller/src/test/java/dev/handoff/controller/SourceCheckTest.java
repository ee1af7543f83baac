package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Severity;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scheduled check has found that a node's source/destination check is on. */
class SourceCheckTest {

  private static final String TERRAFORM = "source_dest_check = false";
  static final Specs ROUTED =
      Specs.twoNodes()
          .resources(
              Samples.route("route", "0.0.0.0/0", List.of("rtb-1")),
              Specs.service("httpd", Service.Runs.ACTIVE));

  private TestCluster cluster = TestCluster.serving(ROUTED.spec());

  @Test
  void theNodeIsNoBackupAndTheReasonNamesTheFix() {
    findCheckOn("node-b");

    Takeover takeover = takeover();

    assertEquals(List.of(), takeover.candidates());
    assertTrue(takeover.barred().getFirst().why().contains(TERRAFORM), takeover::toString);
  }

  @Test
  void aGroupWithoutARouteIsNotAffected() {
    cluster = TestCluster.serving(Specs.twoNodes().spec());

    findCheckOn("node-b");

    assertEquals(List.of("node-b"), takeover().candidates());
    assertEquals(List.of(), raised());
  }

  @Test
  void aBackupRaisesAWarningThatDoesNotBlameAPermission() {
    findCheckOn("node-b");

    assertEquals(List.of(Severity.WARNING), raised());
    assertTrue(lastMail().contains(TERRAFORM), this::lastMail);
    assertFalse(lastMail().matches("(?s).*(permission|handoff move|deny).*"), this::lastMail);
  }

  @Test
  void theOwnerPagesWithoutClaimingThatClientsAreServed() {
    findCheckOn("node-a");

    assertEquals(List.of(Severity.CRITICAL), raised());
    for (String part : List.of("may be down", "'handoff move web", TERRAFORM)) {
      assertTrue(lastMail().contains(part), this::lastMail);
    }
  }

  @Test
  void theWarningEndsWhenTheCheckIsOff() {
    findCheckOn("node-b");

    findCheckOn();

    assertEquals(
        WarningKind.SOURCE_CHECK_ON,
        cluster.events(ClusterEvent.WarningCleared.class).getLast().warning().kind());
  }

  @Test
  void neitherTheFindingNorARefusedSwitchoverBarsAFailover() {
    findCheckOn("node-b");
    cluster.addresses.deny("node-b");
    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(3);
    assertEquals("node-a", cluster.owner());
    cluster.addresses.heal();

    loseTheOwner();

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  @Test
  void aFailoverToTheNodeTurnsItsWarningIntoAPage() {
    findCheckOn("node-b");

    loseTheOwner();

    assertEquals(List.of(Severity.WARNING, Severity.CRITICAL), raised());
  }

  private void loseTheOwner() {
    cluster.node("node-a").die();
    cluster.node("node-b").reportMissed(cluster.node("node-a"), Duration.ofSeconds(5));
    cluster.advance(3);
  }

  /** Saves the finding as the scheduled check does, and lets two scheduled runs pass. */
  private void findCheckOn(String... nodes) {
    String name = cluster.spec.cluster();
    var found = (ClusterStore.Reading.Found) cluster.store.read(name);
    List<String> interfaces =
        Stream.of(nodes)
            .map(
                node -> Objects.requireNonNull(Samples.node(cluster.spec, node).networkInterface()))
            .toList();
    var observations = found.record().observations().withSourceCheckedInterfaces(interfaces);
    cluster.store.commit(name, found.version(), found.record().withObservations(observations));
    cluster.schedule();
    cluster.schedule();
  }

  private Takeover takeover() {
    return new Serving(
            cluster.record(), cluster.channel.read(cluster.spec), Map.of(), cluster.time.now())
        .takeover(cluster.spec.groups().getFirst());
  }

  private List<Severity> raised() {
    return cluster.events(ClusterEvent.WarningRaised.class).stream()
        .map(ClusterEvent.WarningRaised::warning)
        .filter(warning -> warning.kind() == WarningKind.SOURCE_CHECK_ON)
        .map(warning -> warning.severity())
        .toList();
  }

  /** Returns the subject and the text of the last mail, on one line. */
  private String lastMail() {
    var alert = cluster.notifier.delivered().getLast().alert();
    return (alert.subject() + " " + alert.text()).replaceAll("\\s+", " ");
  }
}
