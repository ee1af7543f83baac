package dev.handoff.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.FaultyJournal;
import dev.handoff.controller.memory.FaultyNodeChannel;
import dev.handoff.controller.memory.MemoryFence;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DispatcherTest {

  private final FaultyClusterStore store = new FaultyClusterStore();
  private final FaultyAddresses addresses = new FaultyAddresses();
  private final FaultyNodeChannel channel = new FaultyNodeChannel();
  private final VirtualTime time = new VirtualTime(Samples.NOON);
  private final MemoryNotifier notifier = new MemoryNotifier();
  private final Dispatcher dispatcher =
      new Dispatcher(
          Ports.withoutPools(
              store, channel, addresses, new FaultyJournal(), notifier, new MemoryFence(), time),
          spec ->
              List.of(new Permission("AssociateAddress", spec.cluster(), Decision.REFUSED, "no")));
  private final List<String> lines = Collections.synchronizedList(new ArrayList<>());
  private final EventLog log = new EventLog(lines::add, "request-1");

  @Test
  void scheduleEvaluatesEveryCluster() {
    apply("one");
    apply("two");
    lines.clear();

    assertEquals("{\"evaluated\":2}", dispatcher.runScheduled(log));
    assertTrue(lines.getLast().contains("\"event\":\"schedule\""), lines::toString);
  }

  @Test
  void doctorReportsThePermissionsOfEachCluster() throws Exception {
    apply("one");
    apply("two");

    DoctorReport selfTest = Json.read(dispatcher.selfTest("", log), DoctorReport.class);

    assertEquals(
        List.of(new Permission("AssociateAddress", "two", Decision.REFUSED, "no")),
        selfTest.permissions().get("two"));
    assertEquals(Set.of("one", "two"), selfTest.permissions().keySet());
    assertTrue(selfTest.unreadable().isEmpty());
  }

  @Test
  void doctorChecksOnlyTheSelectedCluster() throws Exception {
    apply("one");
    apply("two");

    DoctorReport selfTest = Json.read(dispatcher.selfTest("two", log), DoctorReport.class);

    assertEquals(Set.of("two"), selfTest.permissions().keySet());
  }

  @Test
  void aCommandThatLosesEveryRaceIsSafeToRepeat() throws Exception {
    apply("one");
    var standby =
        new OperatorEvent.Operation("one", "ann", new OperatorCommand.Standby("n1", true));
    for (int i = 0; i < ClusterStore.MAX_CONFLICTS; i++) {
      store.failNext(FaultyClusterStore.Fault.OUTRACED);
    }

    Reply lost = Json.read(dispatcher.handleOperatorEvent(standby, log), Reply.class);

    assertTrue(assertInstanceOf(Reply.Unavailable.class, lost).lostRace());
    assertFalse(((ClusterStore.Reading.Found) store.read("one")).record().node("n1").standby());
  }

  @Test
  void doctorReportsUnreadableClusters() throws Exception {
    apply("good");
    store.poison("bad", "no record");

    DoctorReport selfTest = Json.read(dispatcher.selfTest("", log), DoctorReport.class);

    assertEquals(Set.of("good"), selfTest.permissions().keySet());
    assertEquals(Set.of("bad"), selfTest.unreadable().keySet());
  }

  @Test
  void theScheduleCountsGroupsThatRunNowhere() {
    apply("one"); // its nodes have not reported yet
    lines.clear();

    dispatcher.runScheduled(log);

    assertEquals(1, last("schedule").get("down").getAsInt());
    assertEquals(0, last("schedule").get("held").getAsInt());
  }

  @Test
  void aClusterInMaintenanceIsNotCountedAsDown() {
    apply("one");
    operate("one", OperatorCommand.Maintenance.ofDefaultLifetime(true));
    lines.clear();

    dispatcher.runScheduled(log);

    assertEquals(0, last("schedule").get("down").getAsInt());
  }

  /** An alarm of the templates watches for errors. */
  @Test
  void missingTopicIsLogged() {
    apply("one");
    storeBeat("one");
    dispatcher.runScheduled(log);
    notifier.drop(String.valueOf(Samples.spec("one", 2).topic()));

    time.pause(Duration.ofHours(1)); // both are unreachable by then, which is alerted
    dispatcher.runScheduled(log);

    assertTrue(last("evaluated").getAsJsonArray("errors").size() > 0, lines::toString);
    assertEquals(1, last("schedule").get("held").getAsInt());
  }

  @Test
  void malformedClusterFailsTheScheduleOnlyAfterAllOthers() {
    apply("good");
    storeBeat("good");
    store.poison("bad", "no record");
    long version = version("good");

    EvaluationsFailedException failed =
        assertThrows(EvaluationsFailedException.class, () -> dispatcher.runScheduled(log));

    assertTrue(String.valueOf(failed.getMessage()).startsWith("1 of 2 clusters"));
    assertTrue(String.valueOf(failed.getMessage()).contains("bad"));
    assertTrue(version("good") > version, "the good cluster was evaluated");
    assertTrue(
        lines.stream().anyMatch(l -> l.contains("\"error\"") && l.contains("\"bad\"")),
        lines::toString);
  }

  @Test
  void aStoreThatCannotListFailsTheSchedule() {
    store.outage("scripted");

    assertThrows(CloudUnavailableException.class, () -> dispatcher.runScheduled(log));
  }

  @Test
  void evaluatesOnlyTheNamedCluster() {
    apply("web");
    apply("other");
    storeBeat("web");
    long version = version("web");
    long others = version("other");

    EvaluationSummary summary = dispatcher.evaluate(Set.of("web"), Trigger.BEAT, log);

    assertEquals(Set.of("web"), summary.outcomes().keySet());
    assertTrue(version("web") > version);
    assertEquals(others, version("other"));
  }

  @Test
  void operatorGetsTheResultOfTheCommand() {
    assertEquals(
        "done", type(operate("web", OperatorCommand.Apply.ofSpec(Samples.spec("web", 2)))));
    assertEquals("done", type(operate("web", TestRecords.standby("n1"))));
    assertEquals("refused", type(operate("web", TestRecords.standby("n9"))));
    assertEquals("refused", type(operate("nowhere", new OperatorCommand.Destroy(null))));
    store.outage("scripted");
    assertEquals("unavailable", type(operate("web", new OperatorCommand.Online("n1"))));
  }

  @Test
  void invalidOperatorEventIsRefusedWithTheReason() {
    String reply =
        dispatcher.handleOperatorEvent(new OperatorEvent.BadOperation("no command"), log);

    assertEquals("{\"type\":\"refused\",\"why\":\"no command\"}", reply);
  }

  @Test
  void aHandoverUnderWayIsLoggedWithItsEpochAndCause() {
    addresses.failNext(
        "eip",
        Collections.nCopies(99, FaultyAddresses.Fault.APPLY_LATE)
            .toArray(FaultyAddresses.Fault[]::new));
    apply("one");
    storeBeat("one");
    lines.clear();

    dispatcher.evaluate(Set.of("one"), Trigger.BEAT, log);

    JsonObject group = last("evaluated").getAsJsonObject("groups").getAsJsonObject("front");
    assertEquals("first start", group.get("cause").getAsString());
    assertTrue(group.get("epoch").getAsLong() > 0, lines::toString);
    assertEquals("moving", group.get("phase").getAsString());
  }

  /** A cluster may have hundreds of groups, and beats come often. */
  @Test
  void unchangedGroupsAreNotLogged() {
    apply("one");
    lines.clear();

    dispatcher.evaluate(Set.of("one"), Trigger.BEAT, log); // it waits for the first beat

    assertEquals(0, last("evaluated").getAsJsonObject("groups").size(), lines::toString);
  }

  @Test
  void everyLineIsOneJsonObjectThatNamesTheRequest() {
    apply("web");
    store.poison("bad", "two\nlines");
    assertThrows(EvaluationsFailedException.class, () -> dispatcher.runScheduled(log));

    for (String line : lines) {
      JsonObject object = JsonParser.parseString(line).getAsJsonObject();
      assertEquals("request-1", object.get("request").getAsString());
      assertEquals(-1, line.indexOf('\n'), line);
    }
  }

  /** An alarm of the templates watches for errors. */
  @ParameterizedTest
  @EnumSource(names = {"BEAT", "FIRST_BEAT", "SCHEDULE"})
  void aDeletedRecordIsATrouble(Trigger trigger) {
    apply("one");
    store.remove("one", version("one"));

    dispatcher.evaluate(Set.of("one"), trigger, log);

    assertTrue(last("evaluated").get("errors").toString().contains("handoff apply"));
  }

  @Test
  void withoutAJournalOnlyANodeWithAPlanShowsThatARecordIsMissing() {
    assertInstanceOf(Outcome.NoCluster.class, outcome("one", Trigger.FIRST_BEAT));
    assertInstanceOf(Outcome.NoCluster.class, outcome("one", Trigger.SCHEDULE));
    assertInstanceOf(Outcome.RecordMissing.class, outcome("one", Trigger.BEAT));
  }

  @Test
  void aDestroyedClusterIsNoTrouble() {
    apply("one");
    operate("one", new OperatorCommand.Destroy(null));

    assertInstanceOf(Outcome.NoCluster.class, outcome("one", Trigger.BEAT));
  }

  private @Nullable Outcome outcome(String cluster, Trigger trigger) {
    return dispatcher.evaluate(Set.of(cluster), trigger, log).outcomes().get(cluster);
  }

  private void apply(String cluster) {
    assertEquals(
        "done", type(operate(cluster, OperatorCommand.Apply.ofSpec(Samples.spec(cluster, 2)))));
  }

  private void storeBeat(String cluster) {
    channel.beat(Samples.beat(cluster, "n1", 2));
    channel.beat(Samples.beat(cluster, "n2", 2));
  }

  private String operate(String cluster, OperatorCommand command) {
    return dispatcher.handleOperatorEvent(
        new OperatorEvent.Operation(cluster, "ann", command), log);
  }

  private JsonObject last(String event) {
    return lines.stream()
        .map(line -> JsonParser.parseString(line).getAsJsonObject())
        .filter(line -> line.get("event").getAsString().equals(event))
        .reduce((_, later) -> later)
        .orElseThrow();
  }

  private static String type(String reply) {
    JsonElement type = JsonParser.parseString(reply).getAsJsonObject().get("type");
    return type.getAsString();
  }

  private long version(String cluster) {
    return store.read(cluster) instanceof ClusterStore.Reading.Found found ? found.version() : 0;
  }
}
