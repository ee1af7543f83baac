package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.change.NewDefinitions;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.MalformedRecord;
import dev.handoff.controller.record.Alerting;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Orders;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** This version finds a record that a later one has written. */
class VersionRollbackTest {
  private static final String WARNING = "{'kind':'disk-wears-out','node':'node-b','detail':'97 %'}";
  private static final String INCIDENT =
      "{'about':{'type':'warning','kind':'disk-wears-out','node':'node-b'},'id':'web-90','since':'2026-01-01T12:00:00Z','times':1}";

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  private static <T> T read(String json, Class<T> type) throws MalformedMessageException {
    return Json.read(json.replace('\'', '"'), type);
  }

  private void store(ClusterRecord record) {
    cluster.store.commit(
        cluster.spec.cluster(),
        ((ClusterStore.Reading.Found) cluster.store.read(cluster.spec.cluster())).version(),
        record);
  }

  private void storeTheWarning() throws MalformedMessageException {
    String alerting =
        "{'nextEntry':91,'added':1,'incidents':[%s],'warnings':[{'warning':%s,'since':'%3$s','raised':'%3$s'}]}"
            .formatted(INCIDENT, WARNING, TestCluster.NOON);
    store(cluster.record().withAlerting(read(alerting, Alerting.class)));
  }

  @Test
  void anUnknownWarningDoesNotPreventAFailover() throws Exception {
    storeTheWarning();

    cluster.node("node-a").die();
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void anIncidentWithAnUnknownSubjectIsDroppedAtAFailover() throws Exception {
    String incident = INCIDENT.replace("'warning'", "'disk'");
    String alerting = "{'nextEntry':91,'added':1,'incidents':[%s]}".formatted(incident);
    store(cluster.record().withAlerting(read(alerting, Alerting.class)));

    cluster.node("node-a").die();
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
    assertFalse(cluster.record().incidents().stream().anyMatch(i -> i.id().equals("web-90")));
  }

  @Test
  void theIncidentOfAnUnknownWarningIsResolved() throws Exception {
    storeTheWarning();

    cluster.schedule();

    Map<String, String> attributes = cluster.notifier.delivered().getLast().alert().attributes();
    assertEquals("web-90", attributes.get("incident"));
    assertEquals("true", attributes.get("resolves"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'disk-wears-out','node':'node-b','percent':[97]}",
        "{'type':'warning-raised','lasted':'PT1M','warning':" + WARNING + "}",
        "{'type':'group-stopped','group':'web','epoch':1,'cause':{'type':'disk-wears-out'}}"
      })
  void anUnsentAlertGoesOutWithTheUnknownName(String event) throws Exception {
    store(cluster.record().withEvent(cluster.time.now(), read(event, ClusterEvent.class)));

    cluster.schedule();

    String text = cluster.notifier.delivered().getLast().alert().text();
    assertTrue(text.contains("disk-wears-out"), text);
  }

  @Test
  void aPastHoldOfAnUnknownKindDoesNotHideTheHistory() throws Exception {
    assertEquals(
        new ClusterEvent.UnknownEvent("held", "web", null),
        read("{'type':'held','group':'web','hold':{'type':'later'}}", ClusterEvent.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"\"settled\" | \"resting\"", "\"spec\":{ | \"spec\":{\"witness\":true,"})
  void anUnknownPhaseOrKeyNamesTheVersionToRollForwardTo(String known, String later) {
    String json =
        Json.write(cluster.record().withControllerVersion("99.1.7")).replace(known, later);

    var error =
        assertThrows(MalformedMessageException.class, () -> Json.read(json, ClusterRecord.class));

    for (String stored : List.of(json, "{\"record\":" + json + "}")) {
      String reading = MalformedRecord.toUnreadable("web", stored, error).toString();
      assertTrue(reading.matches(".*version 99.1.7 .* roll forward.*"), reading);
      assertFalse(reading.contains("delete"), reading);
    }
  }

  /** If one of these changes, two versions no longer agree on what has passed or is in force. */
  @Test
  void storedIdsStayTheSame() {
    var outside =
        new OutsideCheck(
            Monitor.Check.Tcp.connectOnly("localhost", 80),
            OutsideCheck.DEFAULT_INTERVAL,
            OutsideCheck.DEFAULT_TIMEOUT,
            OutsideCheck.OnFail.ALERT);

    Orders orders =
        Objects.requireNonNull(cluster.channel.read(cluster.spec).get("node-a")).orders();
    ClusterSpec dropped = Specs.twoNodes().resources(Specs.EIP).spec();

    assertEquals("178cd2a5", OutsideReport.idOf(outside));
    assertEquals("ad8b4c16", OutsideReport.shortBootId("boot-1"));
    assertEquals("heg02tzpc1.0-2aac2edeecd61b60", Objects.requireNonNull(orders).planVersion());
    assertEquals(
        List.of("45597c704d8ce3fd", "acf5073e5a312c5d", "7324ee1c5bc5454a"),
        NewDefinitions.unprovenAfterApply(cluster.record(), dropped, TestCluster.NOON, null)
            .passed());
  }
}
