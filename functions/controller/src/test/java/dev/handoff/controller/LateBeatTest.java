package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Orders;
import dev.handoff.events.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A beat that node-a sent before a reboot is stored after the first beat of the new boot. */
class LateBeatTest {

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  @Test
  void staleBeatDoesNotCountAsAReboot() {
    String late = beat();
    cluster.node("node-a").reboot();
    cluster.advance(4);
    assertEquals(2, cluster.group().epoch());
    Orders reported = Objects.requireNonNull(heard().orders());

    store(late);
    cluster.evaluate(Trigger.BEAT);
    assertEquals(2, cluster.group().epoch());
    cluster.advance(2);

    assertEquals(2, cluster.group().epoch());
    Orders now = Objects.requireNonNull(heard().orders());
    assertEquals(reported.boot(), now.boot());
    assertEquals(reported.orders(), now.orders());
    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void beatFromTwoBootsAgoDoesNotCountAsAReboot() {
    String late = beat();
    cluster.node("node-a").reboot();
    cluster.advance(4);
    cluster.node("node-a").reboot();
    cluster.advance(4);
    assertEquals(3, cluster.group().epoch());

    store(late);
    cluster.evaluate(Trigger.BEAT);
    cluster.advance(2);

    assertEquals(3, cluster.group().epoch());
  }

  @Test
  void beatOfABootThatARecreatedClusterNeverSawDoesNotCountAsAReboot() {
    String late = beat();
    cluster.operate(new OperatorCommand.Destroy(null));
    cluster.node("node-a").reboot();
    cluster.apply(cluster.spec);
    cluster.advance(6);
    long epoch = cluster.group().epoch();

    store(late);
    cluster.evaluate(Trigger.BEAT);

    assertEquals(epoch, cluster.group().epoch());
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void theOnlyBeatOfAVeryShortBootDoesNotCountAsAReboot() {
    TestNode node = cluster.node("node-a");
    node.reboot();
    node.beat();
    String late = beat();
    String shortBoot = heard().beat().boot();
    node.reboot();
    node.beat();
    store(Json.write(heard().beat().withPreviousBoot(shortBoot)));
    cluster.evaluate(Trigger.BEAT);
    cluster.advance(4);
    long epoch = cluster.group().epoch();

    store(late);
    cluster.evaluate(Trigger.BEAT);

    assertEquals(epoch, cluster.group().epoch());
  }

  @Test
  void nodeThatDiesAfterAStaleBeatLosesItsGroup() {
    dieBehindALateBeat();

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertEquals(1, cluster.events(ClusterEvent.NodeUnreachable.class).size());
  }

  @Test
  void nodeThatDiedAfterAStaleBeatReturnsWithItsNextBoot() {
    dieBehindALateBeat();
    cluster.node("node-a").reboot();
    cluster.advance(2);
    cluster.schedule();

    assertEquals(NodeRecord.Presence.ONLINE, cluster.record().node("node-a").presence());
    assertEquals(List.of(), cluster.record().outbox(), "people were told");
  }

  /** The first beat of a very short boot arrives after those of the next boot. */
  @Test
  void bootThatSeemedToHaveEndedIsAcceptedAgain() {
    String living = heard().beat().boot();
    store(beat().replace(living, "a-boot-between").replace("\"epoch\":1", "\"epoch\":0"));
    cluster.evaluate(Trigger.BEAT);
    assertEquals(List.of(living), cluster.record().node("node-a").endedBoots());

    for (int minute = 0; minute < 3; minute++) {
      cluster.advance(2);
      cluster.schedule();
    }

    assertEquals(List.of("a-boot-between"), cluster.record().node("node-a").endedBoots());
    assertEquals("node-a", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void twoLateBeatsDoNotBringAnEndedBootBack() {
    String first = beat();
    cluster.advance(1);
    NodeReading.Heard second = heard();
    cluster.node("node-a").reboot();
    cluster.advance(4);
    cluster.node("node-a").die();
    store(first);
    Map<String, NodeReading> firstRead = cluster.channel.read(cluster.spec);
    store(Json.write(second.beat()));

    var evidence =
        new Evidence(
            cluster.record(),
            cluster.channel.read(cluster.spec),
            firstRead,
            cluster.spec.beat().timeout().multipliedBy(2),
            cluster.time.now());

    assertInstanceOf(
        LivenessVerdict.Unreadable.class, Liveness.judge(evidence).verdictOf("node-a"));
  }

  private void dieBehindALateBeat() {
    String late = beat();
    cluster.node("node-a").reboot();
    cluster.advance(4);
    cluster.node("node-a").die();
    store(late);
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(6);
  }

  private NodeReading.Heard heard() {
    return assertInstanceOf(
        NodeReading.Heard.class,
        Objects.requireNonNull(cluster.channel.read(cluster.spec).get("node-a")));
  }

  private String beat() {
    return Json.write(heard().beat());
  }

  private void store(String beat) {
    cluster.channel.poisonBeat(cluster.spec, cluster.spec.node("node-a").orElseThrow(), beat);
  }
}
