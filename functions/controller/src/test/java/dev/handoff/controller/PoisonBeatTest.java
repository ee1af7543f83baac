package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.fuzz.Fuzz;
import dev.handoff.testing.fuzz.Nasty;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a node writes under its own key, the cluster keeps working and sizes stay bounded. */
class PoisonBeatTest {

  /** A record of two nodes and one group has two kilobytes. */
  private static final int LARGEST_RECORD = 32_000;

  private static final int LARGEST_ENTRY = 8_000;
  private static final int BEATS_BEFORE_HEALING = 20;

  private TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
  private int beats;
  private long epoch;

  @Test
  void clusterSurvivesWhateverANodeWrites() {
    List<String> good = List.of(beat("node-a", State.RUNNING), beat("node-b", State.FAILED));
    Fuzz.run("beat", good, 500, this::poisoned);
  }

  @Test
  void extremelyLongSilenceIsReportedNormally() {
    String witness = beat("node-a", State.RUNNING).replace("PT8S", "PT9223372036854775807S");
    cluster.node("node-b").die();
    long sequence = sequenceOf("node-b");
    cluster.clock.advance(Duration.ofSeconds(8));
    witness = witness.replaceFirst("\"sent\":\"[^\"]*", "\"sent\":\"" + cluster.time.now());
    poison("node-a", witness.replace("\"sequence\":5", "\"sequence\":" + sequence));
    evaluated(Trigger.BEAT);

    assertEquals(1, cluster.events(ClusterEvent.NodeUnreachable.class).size());
    assertEquals(List.of(), cluster.record().outbox(), "people were told");
  }

  @Test
  void beatWithTheEarliestTimestampMovesItsGroupNormally() {
    String failed = beat("node-a", State.FAILED).replace("\"active\"", "\"failed\"");
    poison("node-a", failed.replace(TestCluster.NOON.toString(), "-1000000000-01-01T00:00:00Z"));
    evaluated(Trigger.BEAT);
    cluster.advance(6);

    assertEquals("node-b", cluster.owner());
    assertEquals(List.of(), cluster.record().outbox(), "people were told");
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MAX_VALUE, Long.MAX_VALUE - 1, 1_000_002, -1})
  void beatWithAnImpossibleEpochChangesNothing(long impossible) {
    Assignment before = cluster.group();
    poison(
        "node-b",
        beat("node-b", State.STOPPED)
            .replace("\"active\"", "\"backup\"")
            .replace("\"epoch\":1", "\"epoch\":" + impossible));

    evaluated(Trigger.BEAT);

    assertEquals(before, cluster.group());
  }

  @Test
  void alertAboutANodeWithTheEarliestTimestampIsDelivered() {
    String earliest = "-1000000000-01-01T00:00:00Z";
    poison("node-a", beat("node-a", State.RUNNING).replace(TestCluster.NOON.toString(), earliest));

    evaluated(Trigger.BEAT);

    assertEquals(List.of(), cluster.record().outbox());
  }

  @Test
  void aResourceThatIsReportedTwiceFailsOnce() {
    String one = "{\"resource\":\"httpd\",\"state\":\"failed\",\"failures\":1}";
    String json = beat("node-a", State.RUNNING);
    String many = String.join(",", Collections.nCopies(900, one));
    poison("node-a", json.replaceFirst("\\{\"resource\":[^}]*}", many));
    evaluated(Trigger.BEAT);

    assertEquals(1, cluster.events(ClusterEvent.ResourceFailed.class).size());
  }

  @Test
  void aDetailOfAMegabyteIsCut() {
    String json = beat("node-a", State.FAILED).replace("exited", "\\u001b[31mx".repeat(30_000));
    poison("node-a", json);
    evaluated(Trigger.BEAT);

    ClusterEvent.ResourceFailed failed =
        cluster.events(ClusterEvent.ResourceFailed.class).getFirst();
    String detail = String.valueOf(failed.detail());
    assertTrue(detail.length() <= ResourceReport.MAX_DETAIL_LENGTH, detail);
    assertTrue(detail.startsWith("\\u001b[31mx"), detail);
    checkOutput();
  }

  @Test
  void beatWithTooManyResourcesIsMalformed() {
    String one = "{\"resource\":\"r\",\"state\":\"failed\",\"failures\":1}";
    String json = beat("node-a", State.RUNNING);
    String many = String.join(",", Collections.nCopies(10_000, one));
    poison("node-a", json.replaceFirst("\\{\"resource\":[^}]*}", many));

    assertInstanceOf(NodeReading.Malformed.class, cluster.channel.read(cluster.spec).get("node-a"));
    evaluated(Trigger.BEAT);
  }

  @Test
  void beatWithAnOversizedBootIdIsMalformed() {
    poison("node-a", beat("node-a", State.RUNNING).replaceFirst("boot-1", "b".repeat(100_000)));

    assertInstanceOf(NodeReading.Malformed.class, cluster.channel.read(cluster.spec).get("node-a"));
    evaluated(Trigger.BEAT);
  }

  @Test
  void oldFailuresAreNotCountedAgainAfterAMalformedBeat() {
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(2);
    cluster.node("node-a").die();
    poison("node-a", "{");
    cluster.schedule();
    cluster.schedule();
    assertEquals("node-b", cluster.owner());

    cluster.node("node-a").resume();
    cluster.schedule();

    assertEquals(1, cluster.events(ClusterEvent.ResourceFailed.class).size());
  }

  @Test
  void nodeThatDiesAfterAMalformedBeatLosesItsGroup() {
    cluster.node("node-a").die();
    poison("node-a", "{\"cluster\":\"nonsense\"");
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(6);

    assertEquals("node-b", cluster.owner());
    assertTrue(cluster.phase() instanceof Phase.Settled, cluster.phase().toString());
    assertEquals(1, cluster.events(ClusterEvent.NodeUnreachable.class).size());
  }

  @Test
  void nodeThatDiedAfterAMalformedBeatReturnsWithAValidOne() {
    cluster.node("node-a").die();
    poison("node-a", "{\"cluster\":\"nonsense\"");
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(6);
    cluster.node("node-a").reboot();
    cluster.advance(2);
    cluster.schedule();

    assertEquals(NodeRecord.Presence.ONLINE, cluster.record().node("node-a").presence());
    assertEquals(List.of(), cluster.record().outbox(), "people were told");
  }

  @Test
  void liveNodeWithOccasionalMalformedBeatsKeepsItsGroup() {
    for (int i = 0; i < 3; i++) {
      poison("node-a", "{\"cluster\":\"nonsense\"");
      cluster.evaluate(Trigger.SCHEDULE);
      cluster.advance(6);
    }

    assertEquals("node-a", cluster.owner());
    assertEquals(List.of(), cluster.events(ClusterEvent.NodeUnreachable.class));
  }

  @Test
  void manyFailuresAreRecordedInBatches() {
    Service[] services =
        IntStream.range(0, 210)
            .mapToObj(i -> Specs.service("s" + i, Service.Runs.EVERYWHERE))
            .toArray(Service[]::new);
    cluster = new TestCluster(Specs.twoNodes().resources(services).spec());
    cluster.apply(cluster.spec);
    cluster.advance(6);
    String reports =
        IntStream.range(0, 210)
            .mapToObj("{\"resource\":\"s%d\",\"state\":\"failed\",\"failures\":1}"::formatted)
            .collect(Collectors.joining(","));
    String failing = beat("node-b", State.FAILED).replaceFirst("\\{\"resource\":[^}]*}", reports);
    for (int seen : List.of(100, 200, 210, 210)) {
      poison(
          "node-b", failing.replaceFirst("(?<=\"sequence\":)7", "" + (sequenceOf("node-b") + 1)));
      cluster.evaluate(Trigger.BEAT);
      assertEquals(seen, cluster.events(ClusterEvent.ResourceFailed.class).size());
    }
  }

  private long sequenceOf(String node) {
    return cluster.channel.read(cluster.spec).get(node) instanceof NodeReading.Heard heard
        ? heard.beat().sequence()
        : -1;
  }

  private void poison(String node, String json) {
    cluster.channel.poisonBeat(cluster.spec, cluster.spec.node(node).orElseThrow(), json);
  }

  private static String beat(String node, State state) {
    return Json.write(
        Beat.builder("cluster-1", node, "boot-1")
            .sequence(7)
            .uptime(Duration.ofSeconds(7))
            .sent(TestCluster.NOON)
            .urgent(true)
            .groups(List.of(new GroupReport("web", 1, Progress.ACTIVE)))
            .resources(
                List.of(ResourceReport.basic("httpd", state, 3, "exited with 1: no such file")))
            .attributes(Map.of("ping", "1000"))
            .missed(List.of(new MissedBeat("node-b", "boot-1", 5, Duration.ofSeconds(8))))
            .build());
  }

  private void poisoned(String text) {
    String name = text.contains("node-b\",\"boot\"") ? "node-b" : "node-a";
    poison(name, text);
    evaluated(Trigger.BEAT);
    evaluated(Trigger.SCHEDULE);
    cluster.clock.advance(cluster.spec.beat().timeout());
    evaluated(Trigger.SCHEDULE);
    checkOutput();
    if (++beats % BEATS_BEFORE_HEALING == 0) {
      heal();
      cluster = TestCluster.serving(Specs.twoNodes().spec());
      epoch = 0;
    }
  }

  private void evaluated(Trigger trigger) {
    assertInstanceOf(Outcome.Evaluated.class, cluster.evaluate(trigger));
    assertTrue(cluster.group().epoch() >= epoch, "the epoch went back");
    epoch = cluster.group().epoch();
    int size = Json.write(cluster.record()).length();
    assertTrue(size < LARGEST_RECORD, () -> "the record has " + size + " characters");
  }

  private void checkOutput() {
    for (JournalEntry entry : cluster.journal.newest(cluster.spec.cluster(), 20)) {
      String json = Json.write(entry);
      assertTrue(json.length() < LARGEST_ENTRY, json);
      assertTrue(Nasty.isPlainLine(json), json);
    }
    for (MemoryNotifier.Message message : cluster.notifier.delivered()) {
      Alert alert = message.alert();
      assertTrue(alert.subject().matches("[ -~]{1,99}"), alert.subject());
      assertTrue(Nasty.isPlain(alert.text()), alert.text());
      assertTrue(alert.text().length() < LARGEST_ENTRY, alert.text());
    }
  }

  /** The nodes return to normal. */
  private void heal() {
    cluster.actors.values().forEach(TestNode::heal);
    cluster.advance(3);
    cluster.operate(new OperatorCommand.Cleanup("web", null));
    for (int minute = 0; minute < 4; minute++) {
      cluster.schedule();
    }
    String owner = cluster.owner();
    assertNotNull(owner, () -> "nobody serves: " + cluster.group());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node(owner).isActive("web"), () -> owner + " does not run it");
    assertEquals(List.of(), cluster.record().outbox());
  }
}
