package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.change.SpecChanges;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group follows a check that passes on the primary of a database. */
class FollowedPrimaryTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Probe.Primary CHECK =
      new Probe.Primary(
          "web",
          Monitor.Check.Tcp.connectOnly("127.0.0.1", 1),
          new Probe.Timing(SECOND, SECOND, Duration.ZERO));

  /** The scores prefer node-a, and the spec stops what fails everywhere. Neither may matter. */
  private final ClusterSpec plain =
      Specs.twoNodes().resources(Specs.EIP).preferring("node-a", 100).spec();

  private final TestCluster cluster = new TestCluster(plain.withProbes(List.of(CHECK)));

  @BeforeEach
  void appliesTheSpec() {
    cluster.apply(plain.withProbes(List.of(CHECK)));
    cluster.advance(6);
  }

  private void elect(String... primaries) {
    cluster.actors.forEach(
        (name, node) -> node.measures(CHECK.name(), List.of(primaries).contains(name) ? "1" : "0"));
    cluster.advance(2);
    cluster.evaluate();
  }

  private Serving serving() {
    return new Serving(
        cluster.record(),
        cluster.channel.read(cluster.record().spec()),
        Map.of(),
        cluster.time.now());
  }

  private GroupSpec web() {
    return plain.groups().getFirst();
  }

  private List<String> pages() {
    return cluster.pages().stream().map(Alert::subject).toList();
  }

  @Test
  void theGroupFollowsEachSwitchoverWhateverTheMoveLimit() {
    for (int i = 0; i < 2 * plain.limits().maxMoves() + 2; i++) {
      String primary = i % 2 == 0 ? "node-b" : "node-a";
      elect(primary);
      assertEquals(primary, cluster.owner());
    }
  }

  @Test
  void aReplicaIsNoProblem() {
    elect("node-a");
    cluster.schedule();
    cluster.schedule();

    assertTrue(serving().statusOf(web()).isServed());
    assertEquals(List.of("node-b"), serving().takeover(web()).candidates());
    assertEquals(List.of(), cluster.record().warnings());
  }

  @Test
  void withoutAPrimaryTheGroupStaysAndIsDown() {
    elect("node-b");
    elect();

    assertEquals("node-b", cluster.owner());
    assertTrue(serving().statusOf(web()).isDown());
  }

  @Test
  void onlyAnElectionThatTakesTooLongPages() {
    elect("node-b");
    elect();
    cluster.advance(15);
    assertEquals(List.of(), pages());

    cluster.schedule();

    assertTrue(pages().getFirst().contains("no node is the primary"), pages()::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void withoutAPrimaryTheMailAndExplainSayWhyTheCheckFails(boolean hadOne) {
    if (hadOne) {
      elect("node-b");
    }
    cluster.node("node-a").isNoPrimary("web", "exit 1: NOAUTH");
    cluster.node("node-b").isNoPrimary("web", "connection refused");

    elect();
    cluster.schedule();

    String why = "(on node-a: exit 1: NOAUTH; on node-b: connection refused)";
    assertTrue(cluster.explain("web").why().getFirst().contains(why));
    assertTrue(
        cluster.pages().getFirst().toString().replaceAll("\\s+", " ").contains(why),
        cluster.pages()::toString);
  }

  @Test
  void theMoveIncludesTheTimeWithoutAPrimary() {
    elect("node-b");
    elect();
    Instant lost = cluster.time.now();
    cluster.advance(10);
    Duration election = Duration.between(lost, cluster.time.now());
    elect("node-a");

    var moved = cluster.events(ClusterEvent.OwnerChanged.class).getLast();
    assertEquals(new Cause.NewPrimary("node-a"), moved.cause());
    assertTrue(moved.detect().compareTo(election) >= 0, moved::toString);
  }

  @Test
  void twoPrimariesMoveNothingAndAreNamedInAPage() {
    elect("node-b");
    elect("node-a", "node-b");
    assertEquals(List.of(), pages());

    cluster.advance(20);

    assertEquals("node-b", cluster.owner());
    assertTrue(pages().getFirst().contains("more than one primary"), pages()::toString);
    assertTrue(cluster.pages().getFirst().text().contains("node-a and node-b"));
  }

  @Test
  void aBanSettlesWhichOfTwoPrimariesGetsTheGroup() {
    elect("node-b");
    elect("node-a", "node-b");

    cluster.operate(TestRecords.ban("web", "node-b", null));
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void thePassOfALostNodeDoesNotCount() {
    elect("node-b");
    cluster.node("node-b").die();
    cluster.node("node-a").measures(CHECK.name(), "1");
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aReplicaDoesNotInheritFromALostPrimary() {
    elect("node-b");
    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void theJournalNamesTheGroupAndNoProbe() {
    elect("node-b");

    assertEquals(List.of(), cluster.events(ClusterEvent.ProbeChanged.class));
    assertEquals(
        "node-b is the primary of web",
        cluster.events(ClusterEvent.PrimaryChanged.class).getLast().describe());
  }

  @Test
  void aChangeIsReportedByTheKeyThatTheUserHasWritten() {
    List<String> changes = SpecChanges.between(plain, plain.withProbes(List.of(CHECK))).details();

    assertEquals(
        List.of("groups.web.follows"),
        changes.stream()
            .map(line -> line.replaceFirst("(follows)\\..*", "$1"))
            .distinct()
            .toList());
  }

  @Test
  void aPrimaryOnStandbyDoesNotGetTheGroup() {
    elect("node-a");
    cluster.operate(TestRecords.standby("node-b"));
    elect("node-b");

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void nothingFollowsInMaintenance() {
    elect("node-a");
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    elect("node-b");

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aMoveToAReplicaIsRefused() {
    elect("node-a");

    var reply = cluster.operate(TestRecords.move("web", "node-b", null));

    assertTrue(reply.toString().contains("it is not the primary"), reply::toString);
  }

  @Test
  void aReplicaThatCannotRunTheCheckCannotTakeOver() {
    elect("node-a");
    cluster.node("node-b").measures(CHECK.name(), Probe.Primary.UNKNOWN);
    cluster.advance(2);

    assertEquals(List.of(), serving().takeover(web()).candidates());
  }

  @Test
  void aFirstStartWithTwoPrimariesChoosesNeither() {
    elect("node-a", "node-b");

    assertNull(cluster.group().owner());
    assertTrue(serving().statusOf(web()).isDown());
  }

  @Test
  void theLastBeatOfALongDeadPrimaryDoesNotCountAfterAHold() {
    elect("node-a");
    cluster.node("node-a").die();
    cluster.node("node-b").measures(CHECK.name(), "1");
    cluster.schedule();
    cluster.schedule();
    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();

    cluster.node("node-b").reboot();
    cluster.node("node-b").measures(CHECK.name(), "0");
    cluster.advance(2);

    assertEquals("node-b", cluster.owner());
  }

  /** Adds the check to a running trio of which one node refuses the new plan. */
  private TestCluster trioRefusedBy(String refusing) {
    ClusterSpec three = Specs.twoNodes().threeNodes().resources(Specs.EIP).spec();
    TestCluster trio = TestCluster.serving(three);
    trio.node(refusing).knowsNoPlan(true);
    trio.node(refusing).refusesPlan("the check is not allowed");
    trio.apply(three.withProbes(List.of(CHECK)));
    trio.actors.keySet().stream()
        .filter(node -> !node.equals(refusing))
        .forEach(node -> trio.node(node).measures(CHECK.name(), "0"));
    trio.advance(3);
    return trio;
  }

  @Test
  void theGroupFollowsBetweenTheNodesThatAcceptThePlan() {
    TestCluster trio = trioRefusedBy("node-c");

    trio.node("node-b").measures(CHECK.name(), "1");
    trio.advance(3);

    assertEquals("node-b", trio.owner());
  }

  @Test
  void thePageAboutAMissingPrimaryNamesTheNodeThatRefusesThePlan() {
    TestCluster trio = trioRefusedBy("node-c");

    trio.schedule();

    assertTrue(trio.pages().getFirst().text().contains("no node is the primary; node-c refuses"));
  }

  @Test
  void anOwnerThatRefusesThePlanKeepsTheGroup() {
    TestCluster trio = trioRefusedBy("node-a");

    trio.node("node-b").measures(CHECK.name(), "1");
    trio.advance(3);
    trio.schedule();

    assertEquals("node-a", trio.owner());
    assertTrue(trio.pages().getFirst().text().contains("node-a refuses the spec"));
  }

  private void tieWithTheOwnerOnNodeB() {
    elect("node-b");
    elect("node-a", "node-b");
    cluster.advance(3);
  }

  @Test
  void inATieOneFailedCheckOfTheOwnerMovesNothing() {
    tieWithTheOwnerOnNodeB();

    cluster.node("node-b").wavers("web");
    elect("node-a");

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void inATieTheThirdFailedCheckMovesTheGroup() {
    tieWithTheOwnerOnNodeB();
    cluster.node("node-b").wavers("web");
    elect("node-a");

    cluster.node("node-b").wavers();
    cluster.advance(2);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void withoutATieTheFirstFailedCheckMovesTheGroup() {
    elect("node-b");

    cluster.node("node-b").wavers("web");
    elect("node-a");

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aWaveringOwnerThatIsBannedIsLeftAtOnce() {
    tieWithTheOwnerOnNodeB();
    cluster.node("node-b").wavers("web");
    elect("node-a");

    cluster.operate(TestRecords.ban("web", "node-b", null));

    assertEquals("node-a", cluster.owner());
  }
}
