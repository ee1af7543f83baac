package dev.handoff.ui.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.OwnerWait;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.Hold;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.json.Json;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.HoldView;
import dev.handoff.ui.text.AnsiColors;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reasons shown while a newly added service waits, and the peer link. */
class ClusterViewBuilderTest {

  private static final Instant NOW = Instant.parse("2026-01-01T03:00:00Z");
  private static final ClusterSpec SPEC =
      assertInstanceOf(
              SpecResult.Valid.class,
              SpecReader.read(
                  "spec.yaml",
                  """
                  cluster: web
                  nodes: {node-a: {}, node-b: {}}
                  groups:
                    front:
                      resources:
                        httpd: {type: systemd, unit: httpd}
                        worker: {type: systemd, unit: worker}
                  """))
          .spec();

  @ParameterizedTest
  @CsvSource({
    "192.168.1.1/32, 192.168.1.1",
    "2001:db8::1/128, 2001:db8::1",
    "2001:db8::/32,",
    "0.0.0.0/0,",
    "pl-0123,"
  })
  void onlyARouteToOneHostHasAnIp(String destination, @Nullable String ip) {
    AddressView route =
        viewOf(new Address.Route("r", destination, List.of("rtb-1"), false, null), null);

    assertEquals(ip, route.ip());
    assertEquals(destination, route.destination());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "203.0.113.10")
  void anElasticIpHasTheIpThatTheCloudShowsAndNeverItsId(@Nullable String shown) {
    assertEquals(
        shown, viewOf(new Address.ElasticIp("eip", "eipalloc-1", null, Map.of()), shown).ip());
  }

  @Test
  void theHoldOfAGroupNamesItsNode() {
    Hold hold = new Hold.StopFailed("node-b");

    assertEquals(new HoldView("stop-failed", "node-b", null, hold.describe()), heldBy(hold).hold());
  }

  @Test
  void theMoveLimitSaysWhenItEnds() {
    Hold hold = new Hold.MoveLimitReached(3, NOW);

    assertEquals(
        new HoldView("move-limit-reached", null, NOW, hold.describe()), heldBy(hold).hold());
  }

  @Test
  void saysUntilWhenAFailoverWaitsForTheOwner() {
    Assignment waiting =
        TestRecords.assignment(2, "node-a", "boot-1", new Phase.Settled(), null, List.of(), null)
            .withOwnerWait(new OwnerWait(NOW.minusSeconds(2), NOW.plusSeconds(13)));

    String status = StatusText.lines(view(waiting, Presence.ONLINE, beat())).toString();

    assertTrue(
        status.contains("waits until 2026-01-01 03:00:13 UTC for node-a to recover"), status);
  }

  @Test
  void aClusterThatIsBeingDestroyedHasItsPolicy() {
    var policy = new DeletionPolicy.Keep();
    ClusterRecord record =
        Operations.create(SPEC, 1, NOW, null).withDeletion(Deletion.of(policy, null));

    assertEquals(policy, view(record, beat()).deletionPolicy());
  }

  private static GroupView heldBy(Hold hold) {
    var served =
        TestRecords.assignment(2, "node-a", "boot-1", new Phase.Settled(), null, List.of(), null);
    return view(served.withHold(hold), Presence.ONLINE, beat()).groups().getFirst();
  }

  private static AddressView viewOf(Address address, @Nullable String publicIp) {
    var located = new Addresses.Located(address, new Addresses.Place.Nowhere(), publicIp);
    return ClusterView.of(
            Operations.create(SPEC, 1, NOW, null), Map.of(), List.of(located), Map.of(), NOW)
        .addresses()
        .getFirst();
  }

  @Test
  void waitsForANodeThatHasNotReported() {
    GroupView front = front(Presence.ONLINE, beat());

    assertEquals(GroupState.ACTIVE, front.state());
    assertEquals(
        List.of("worker waits: node-b has not reported yet whether it runs there"),
        front.reasons());
    assertEquals(
        List.of("worker waits: node-b has not reported yet whether it runs there"),
        front(Presence.ONLINE, beat(State.UNKNOWN)).reasons());
  }

  @Test
  void saysWhenALiveServiceIsRestarted() {
    var waiting =
        new ResourceReport(
            "httpd",
            State.FAILED,
            3,
            null,
            null,
            null,
            null,
            null,
            false,
            null,
            Duration.ofSeconds(47));

    GroupView front = front(Presence.ONLINE, beatWith("node-b", List.of(waiting)));

    assertEquals(
        "httpd fails its monitor on node-b: next restart in about 40s, or after the fix with 'handoff cleanup front node-b'",
        front.reasons().getLast());
  }

  @Test
  void aRefusalOfTheCloudIsNoManualMove() {
    var refused =
        RuntimeConstraint.withoutRequester(
            "front", "node-b", RuntimeConstraint.Kind.ADDRESS_REFUSED, null);
    ClusterRecord record =
        record(SPEC, Assignment.NONE, NodeRecord.NEVER_SEEN).withConstraints(List.of(refused));

    List<String> lines = StatusText.lines(view(record, beat()));

    assertFalse(lines.contains("Manual moves and bans:"), lines::toString);
    assertTrue(
        lines.get(lines.indexOf("Marks after failures:") + 1).contains("the cloud refused"),
        lines::toString);
  }

  @Test
  void theResultOfFollowsIsNoAttribute() {
    Duration second = Duration.ofSeconds(1);
    var check =
        new Probe.Primary(
            "front",
            Monitor.Check.Tcp.connectOnly("127.0.0.1", 1),
            new Probe.Timing(second, second, Duration.ZERO));
    Beat beat =
        Beat.builder("web", "node-b", "boot-1")
            .sequence(1)
            .sent(NOW)
            .attributes(Map.of(check.name(), Probe.Primary.PASSES))
            .build();
    NodeRecord online = NodeRecord.NEVER_SEEN.withPresence(Presence.ONLINE);

    ClusterView view = view(record(SPEC.withProbes(List.of(check)), Assignment.NONE, online), beat);

    assertTrue(StatusText.lines(view).toString().contains("online, the primary of front"));
    assertEquals(Map.of(), view.nodes().getLast().attributes());
  }

  @Test
  void showsTheLinkOnlyAsAnOnlineNodeReportsIt() {
    var link =
        new LinkReport(null, List.of(new LinkReport.Peer("node-a", LinkReport.State.UP, null)));
    Beat beat = Beat.builder("web", "node-b", "boot-1").sequence(1).sent(NOW).link(link).build();
    ClusterView view = view(Presence.ONLINE, beat);

    assertTrue(StatusText.lines(view).toString().contains("online; link to node-a: up"));
    assertTrue(Json.write(view).contains("\"link\":{\"node-a\":\"up\"}"));
    assertFalse(StatusText.lines(view(Presence.UNREACHABLE, beat)).toString().contains("link:"));
  }

  @Test
  void showsThatTheStartWaitsForAHolderAfterTheAddressesHaveMoved() {
    var handover =
        Phase.Handover.start("node-b", new Cause.NodeUnreachable("node-b"), NOW, Duration.ZERO);
    Assignment moved =
        Assignment.NONE
            .withHolders(Map.of("node-b", new Holder(1, "boot-1", false)))
            .withNextEpoch(
                "node-a", "boot-1", new Phase.Moving(handover, null, false, NOW, null, false));

    assertEquals(
        "it starts once node-b has had time to stop it: " + handover.cause().describe(),
        view(moved, Presence.UNREACHABLE, beat()).groups().getFirst().detail());
  }

  @ParameterizedTest
  @CsvSource({"1.9.0, true", "1.10.0-SNAPSHOT, true", "1.10.0, false", "2.0.0, false", "x, false"})
  void showsABeaconThatIsOlderThanTheController(String version, boolean shown) {
    String text = StatusText.lines(view(Presence.ONLINE, beat().withVersion(version))).toString();

    assertEquals(shown, text.contains("its beacon " + version + " is older"), text);
  }

  @Test
  void nodesWithoutALinkSurviveJson() throws Exception {
    ClusterView view = view(Presence.ONLINE, beat());

    assertEquals(view.nodes(), Json.read(Json.write(view), ClusterView.class).nodes());
  }

  @Test
  void saysThatANodeStillServesAfterAFailedMove() {
    var pinned =
        RuntimeConstraint.withoutRequester("front", "node-a", RuntimeConstraint.Kind.PINNED, null);
    var back =
        TestRecords.assignment(3, "node-a", "boot", new Phase.Settled(), null, List.of(), null);
    ClusterRecord record =
        Operations.create(SPEC, 1, NOW, null)
            .withGroups(Map.of("front", back))
            .withConstraints(List.of(pinned));

    ClusterView view = ClusterView.of(record, Map.of(), List.of(), Map.of(), NOW);

    assertTrue(StatusText.lines(view).toString().contains("node-a still serves it"));
    assertTrue(ClusterHealth.of(view).problems().toString().contains("node-a still serves front"));
  }

  @Test
  void waitingServiceIsAProblem() {
    ClusterView view = view(Presence.ONLINE, beat());

    assertEquals(ClusterHealth.Level.DEGRADED, ClusterHealth.of(view).level());
    assertEquals(
        "front: worker waits: node-b has not reported yet whether it runs there",
        ClusterHealth.of(view).problems().getFirst().message());
  }

  @Test
  void waitsForANodeThatRunsTheService() {
    assertEquals(
        List.of("worker waits: it is running on node-b"),
        front(Presence.SHUT_DOWN, beat(State.RUNNING)).reasons());
  }

  @Test
  void ignoresOfflineNodesAndStoppedInstances() {
    assertEquals(List.of(), front(Presence.UNREACHABLE, beat()).reasons());
    assertEquals(List.of(), front(Presence.ONLINE, beat(State.STOPPED)).reasons());
  }

  @Test
  void statusShowsTheWarningOfANode() {
    Beat beat =
        beatWith("node-b", List.of(ResourceReport.basic("httpd", State.STOPPED, 0, "was started")));

    String text =
        String.join("\n", StatusText.lines(view(Presence.ONLINE, beat), 80, new AnsiColors(false)));

    assertTrue(text.matches("(?s).*Warnings.*node-b +httpd: was started.*"), text);
  }

  @Test
  void clearedFailureIsNotAWarning() {
    String text = statusAfterAClearedFailure("killed");

    assertFalse(text.contains("killed"), text);
  }

  @Test
  void clearedFailureHidesNoLaterWarning() {
    String text = statusAfterAClearedFailure("it lags behind");

    assertTrue(text.contains("httpd: it lags behind"), text);
  }

  private static String statusAfterAClearedFailure(String detail) {
    NodeRecord.Failures cleared =
        NodeRecord.Failures.NONE.withCounter(1, "killed", NOW).withAllForgiven();
    NodeRecord nodeB =
        NodeRecord.NEVER_SEEN.withPresence(Presence.ONLINE).withFailures(Map.of("httpd", cleared));
    Beat beat =
        beatWith("node-b", List.of(ResourceReport.basic("httpd", State.STOPPED, 1, detail)));
    Assignment served =
        TestRecords.assignment(2, "node-a", "boot-1", new Phase.Settled(), null, List.of(), null);
    return StatusText.lines(view(served, nodeB, beat)).toString();
  }

  private static Beat beat(State... worker) {
    return beatOf("node-b", "worker", worker);
  }

  private static Beat beatOf(String node, String service, State... states) {
    return beatWith(
        node, Stream.of(states).map(s -> ResourceReport.basic(service, s, 0, null)).toList());
  }

  private static Beat beatWith(String node, List<ResourceReport> reports) {
    return Beat.builder("web", node, "boot-1")
        .sequence(7)
        .uptime(Duration.ofSeconds(7))
        .sent(NOW)
        .resources(reports)
        .build();
  }

  private static GroupView front(Presence nodeB, Beat beat) {
    return view(nodeB, beat).groups().getFirst();
  }

  @Test
  void theStatusWarnsOfAManualMoveThatTheEndOfMaintenanceWouldUndo() {
    Assignment served =
        TestRecords.assignment(2, "node-a", "boot-1", new Phase.Settled(), null, List.of(), null);
    ClusterRecord record =
        record(
            SPEC.withNodesAndGroups(
                SPEC.nodes(),
                List.of(SPEC.groups().getFirst().withoutResources(List.of("worker")))),
            served,
            NodeRecord.NEVER_SEEN.withPresence(Presence.ONLINE));

    ClusterView view =
        view(record.withMaintenance(true, null), beatOf("node-b", "httpd", State.RUNNING));

    List<String> problems =
        ClusterHealth.of(view).problems().stream().map(ClusterHealth.Problem::message).toList();
    assertTrue(
        problems.stream().anyMatch(line -> line.endsWith("first stop httpd on node-a")),
        problems::toString);
  }

  private static ClusterView view(Presence nodeB, Beat beat) {
    Assignment served =
        TestRecords.assignment(2, "node-a", "boot-1", new Phase.Settled(), null, List.of(), null);
    return view(served.withAwaitingInspection(List.of("worker")), nodeB, beat);
  }

  private static ClusterView view(Assignment front, Presence nodeB, Beat beat) {
    return view(front, NodeRecord.NEVER_SEEN.withPresence(nodeB), beat);
  }

  private static ClusterView view(Assignment front, NodeRecord nodeB, Beat beat) {
    return view(record(SPEC, front, nodeB), beat);
  }

  private static ClusterRecord record(ClusterSpec spec, Assignment front, NodeRecord nodeB) {
    return TestRecords.cluster(
        spec,
        Map.of("node-a", NodeRecord.NEVER_SEEN.withPresence(Presence.ONLINE), "node-b", nodeB),
        Map.of("front", front),
        List.of(),
        false,
        null,
        null,
        1,
        List.of());
  }

  private static ClusterView view(ClusterRecord record, Beat beat) {
    return ClusterView.of(
        record.withControllerVersion("1.10.0"),
        Map.of(
            "node-a",
            new NodeReading.Heard(beatOf("node-a", "httpd", State.RUNNING), null),
            "node-b",
            new NodeReading.Heard(beat, null)),
        List.of(),
        Map.of(),
        NOW);
  }
}
