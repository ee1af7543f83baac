package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.YamlText;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.memory.FaultyClusterStore.Fault;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The text that {@code handoff spec} prints is that of the live spec, or there is none. */
class SpecTextTest {

  private static final ClusterSpec TWO = Specs.twoNodes().spec();
  private static final ClusterSpec THREE = Specs.twoNodes().threeNodes().spec();
  private static final String WRITE = "ClusterStore.writeSpecText";

  private final TestCluster cluster = new TestCluster(TWO);

  SpecTextTest() {
    apply(TWO, "# first");
    cluster.advance(6);
  }

  @Test
  void theFirstApplyStoresItsTextOutsideTheRecord() {
    assertEquals(Optional.of("# first"), liveText());
    assertEquals(-1, Json.write(cluster.record()).indexOf("# first"));
  }

  @Test
  void aChangeReplacesTheText() {
    apply(THREE, "# second");

    assertEquals(Optional.of("# second"), liveText());
  }

  @Test
  void aChangeOfCommentsReplacesTheTextAndNothingElse() {
    ClusterRecord before = cluster.record();

    Reply reply = apply(TWO, "# second");

    assertEquals(new Reply.Done("the spec is already applied"), reply);
    assertEquals(Optional.of("# second"), liveText());
    assertTrue(cluster.record().hasSameDecisionsAs(before.withSpecText("# second")));
  }

  @Test
  void otherCommandsKeepTheText() {
    cluster.operate(TestRecords.standby("node-a"));
    cluster.advance(6);

    assertEquals(Optional.of("# first"), liveText());
  }

  @Test
  void aNewMemberOfAPoolKeepsTheText() {
    TestCluster pool = TestCluster.serving(Specs.twoMembers().spec());
    pool.operate(OperatorCommand.Apply.ofFile(pool.spec, "# pool"));

    pool.launch("i-3");
    pool.schedule();

    assertTrue(pool.record().spec().node("i-3").isPresent());
    assertTrue(pool.record().isAppliedFrom("# pool"));
  }

  @Test
  void aChangeWithoutTextLeavesNone() {
    cluster.apply(THREE);

    assertEquals(Optional.empty(), liveText());
  }

  @Test
  void aRefusedApplyKeepsTheText() {
    Reply reply = apply(Specs.twoNodes().nodes("node-b", "node-c").spec(), "# drops the owner");

    assertInstanceOf(Reply.Refused.class, reply);
    assertEquals(Optional.of("# first"), liveText());
  }

  @Test
  void aLostCommitKeepsTheText() {
    cluster.store.failNext(Fault.REQUEST_LOST);

    apply(THREE, "# lost");

    assertEquals(Optional.of("# first"), liveText());
  }

  @Test
  void aTextAboveTheLimitInBytesIsRefused() {
    Reply reply = apply(THREE, "#" + "ä".repeat(YamlText.MAX_BYTES / 2));

    assertEquals(
        new Reply.Refused(
            "the spec's text has 262145 bytes, at most 262144; shorten its comments, or split the cluster"),
        reply);
    assertEquals(TWO, cluster.record().spec());
  }

  @Test
  void aCrashBetweenTheTwoWritesLeavesNone() {
    killedAtTheWrite(Killing.Moment.BEFORE, "# second");

    assertEquals(THREE, cluster.record().spec());
    assertEquals(Optional.empty(), liveText());
  }

  @Test
  void repeatingAnInterruptedApplyStoresItsText() {
    killedAtTheWrite(Killing.Moment.BEFORE, "# second");

    apply(THREE, "# second");

    assertEquals(Optional.of("# second"), liveText());
  }

  @Test
  void theLateTextOfAnOvertakenApplyDoesNotCount() {
    Killing slow = killedAtTheWrite(Killing.Moment.LATE, "# overtaken");
    apply(TWO, "# newest");

    slow.land();

    assertEquals(Optional.empty(), liveText());
  }

  @Test
  void aRestoredRecordDoesNotGetANewerText() {
    ClusterRecord backup = cluster.record();
    apply(THREE, "# second");

    cluster.store.poison(TWO.cluster(), Json.write(backup));

    assertEquals(Optional.empty(), liveText());
  }

  @Test
  void aFailedWriteIsReportedAndTheSpecStaysApplied() {
    cluster.store.specTextOutage("throttled");

    String message = assertInstanceOf(Reply.Done.class, apply(THREE, "# second")).message();

    assertTrue(message.contains("until you apply it again: throttled"), message);
    assertEquals(THREE, cluster.record().spec());
  }

  @Test
  void destroyRemovesTheText() {
    cluster.operate(new OperatorCommand.Destroy(null));

    assertEquals(Optional.empty(), cluster.store.readSpecText(TWO.cluster()));
  }

  @Test
  void aLaterEvaluationRemovesATextThatDestroyCouldNot() {
    cluster.store.specTextOutage("throttled");
    cluster.operate(new OperatorCommand.Destroy(null));
    cluster.store.heal();

    cluster.schedule();

    assertEquals(new Reading.Absent(), cluster.store.read(TWO.cluster()));
    assertEquals(Optional.empty(), cluster.store.readSpecText(TWO.cluster()));
  }

  @Test
  void aRecreatedClusterDoesNotGetATextOfTheFormerOne() {
    Killing slow = killedAtTheWrite(Killing.Moment.LATE, "# former");
    cluster.operate(new OperatorCommand.Destroy(null));
    slow.land();

    cluster.apply(THREE);

    assertEquals(Optional.empty(), liveText());
  }

  private Reply apply(ClusterSpec spec, String text) {
    return cluster.operate(OperatorCommand.Apply.ofFile(spec, text));
  }

  private Killing killedAtTheWrite(Killing.Moment moment, String text) {
    Killing killing = Killing.atFirst(cluster.ports, WRITE, moment);
    var command = OperatorCommand.Apply.ofFile(THREE, text);
    assertThrows(
        Killing.Killed.class, () -> new Operator(killing.ports()).run(TWO.cluster(), command));
    return killing;
  }

  private Optional<String> liveText() {
    return cluster.store.readSpecText(TWO.cluster()).filter(cluster.record()::isAppliedFrom);
  }
}
