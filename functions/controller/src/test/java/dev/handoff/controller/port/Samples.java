package dev.handoff.controller.port;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Values that the contract suites write and expect to read back, with every member in use. */
public final class Samples {

  public static final Instant NOON = Instant.parse("2026-01-01T12:00:00.123Z");

  private Samples() {}

  /** The first beat of a boot, which reports these services and nothing of groups. */
  public static Beat beat(
      String cluster,
      String node,
      String boot,
      Map<String, String> attributes,
      List<ResourceReport> reports) {
    return Beat.builder(cluster, node, boot)
        .sequence(1)
        .uptime(Duration.ofSeconds(1))
        .sent(NOON)
        .resources(reports)
        .attributes(attributes)
        .build();
  }

  /** A cluster of nodes {@code n1}, {@code n2} … with one group of an elastic IP. */
  public static ClusterSpec spec(String cluster, int nodes) {
    List<NodeSpec> names =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(i ->
                NodeSpec.declared("n" + i, "i-%017x".formatted(i), "eni-" + i, Map.of("zone", "a")))
            .toList();
    return spec(
        cluster, names, List.of(new Address.ElasticIp("eip", "eipalloc-1", null, Map.of())));
  }

  /** A cluster of these nodes with one group of these resources. */
  public static ClusterSpec spec(
      String cluster, List<NodeSpec> nodes, List<? extends Resource> resources) {
    return new ClusterSpec(
        cluster,
        BeatSpec.DEFAULT,
        SelfFencing.IGNORE,
        Fencing.NONE,
        Limits.DEFAULT,
        true,
        nodes,
        List.of(
            new GroupSpec(
                "front",
                List.copyOf(resources),
                Meta.PACEMAKER,
                GroupSpec.TargetRole.STARTED,
                true,
                false,
                Map.of(),
                null)),
        List.of(),
        List.of(),
        List.of(),
        "arn:aws:sns:eu-central-1:123456789012:alerts",
        List.of());
  }

  /** A route without a fallback, to a destination that no node has on {@code lo}. */
  public static Address.Route route(String name, String destination, List<String> tables) {
    return new Address.Route(name, destination, tables, false, null);
  }

  /** A record during a handover. The next entry's number distinguishes it from others. */
  public static ClusterRecord record(String cluster, long nextEntry) {
    Phase moving =
        Phase.Moving.awaitingCall(
            Phase.Handover.start(
                "n1", new Cause.ServiceFailed("httpd", "n1", 2, 2), NOON, Duration.ofMillis(312)),
            null,
            true);
    return TestRecords.cluster(
        spec(cluster, 2),
        Map.of(
            "n1",
            TestRecords.node(
                NodeRecord.Presence.ONLINE,
                true,
                LastBeat.of("boot-1", 7, NOON),
                Map.of("httpd", new Failures(2, 1, NOON, null, null, null)))),
        Map.of(
            "front",
            TestRecords.assignment(
                3,
                "n2",
                "boot-2",
                moving,
                NOON.plusSeconds(10),
                List.of(NOON),
                new Hold.MoveLimitReached(3, NOON.plusSeconds(60)))),
        List.of(
            RuntimeConstraint.withoutRequester("front", "n1", RuntimeConstraint.Kind.BAN, null)),
        false,
        null,
        NOON,
        nextEntry,
        List.of(entry(cluster, nextEntry - 1)));
  }

  /** A record that has this many entries of its journal yet to be written. */
  public static ClusterRecord record(String cluster, long nextEntry, int unwritten) {
    ClusterRecord record = record(cluster, nextEntry);
    return TestRecords.cluster(
        record.spec(),
        record.nodes(),
        record.groups(),
        record.constraints(),
        record.maintenance(),
        record.hold(),
        record.graceSince(),
        record.alerting().nextEntry(),
        Collections.nCopies(unwritten, entry(cluster, 1)));
  }

  public static JournalEntry entry(String cluster, long number) {
    return JournalEntry.withoutIncident(
        cluster,
        number,
        NOON,
        new ClusterEvent.HandoverBegun("front", "n1", "n2", 3, new Cause.NodeUnreachable("n1")));
  }

  public static Beat beat(String cluster, String node, long sequence) {
    return Beat.builder(cluster, node, "boot-1")
        .sequence(sequence)
        .uptime(Duration.ofSeconds(sequence))
        .sent(NOON)
        .urgent(sequence % 2 == 0)
        .planVersion("plan-1")
        .groups(List.of(new GroupReport("front", 3, GroupReport.Progress.ACTIVE)))
        .resources(
            List.of(
                ResourceReport.basic("httpd", ResourceReport.State.RUNNING, 1, "Fehler: ü € 𝄞")))
        .attributes(Map.of("ping", "1000"))
        .missed(List.of(new MissedBeat("n2", "boot-2", 5, Duration.ofSeconds(8))))
        .build();
  }

  public static Orders orders(long revision) {
    return new Orders(
        "web",
        "",
        revision,
        "boot-1",
        "plan-1",
        List.of(Order.forWholeGroup("front", revision, Role.ACTIVE, Map.of("httpd", 2L))),
        null,
        false);
  }

  public static Plan plan(String version, ClusterSpec spec, NodeSpec node) {
    return new Plan(
        version,
        spec.cluster(),
        node.name(),
        spec.beat(),
        spec.selfFencing(),
        spec.groups(),
        spec.probes(),
        List.of(),
        List.of(new Plan.Peer("n2", "key-of-n2")),
        List.of(),
        Map.of());
  }

  /** Returns a numbered alert with content that a transport might mishandle. */
  public static Alert alert(String cluster, long number) {
    JournalEntry entry = entry(cluster, number);
    return new Alert(
        entry.id(),
        cluster,
        "[" + cluster + "] front moves to n2: n1 is unreachable",
        "n1 is unreachable since 12:00.\nNothing to do. ü € 𝄞 \"quoted\" <&>",
        "{\"cluster\":\"" + cluster + "\",\"number\":" + number + "}",
        Map.of("cluster", cluster, "event", "handover-begun", "group", "front"));
  }

  /** The node of that name, which must be there. */
  public static NodeSpec node(ClusterSpec spec, String name) {
    return spec.node(name).orElseThrow(() -> new IllegalArgumentException("no node " + name));
  }

  /** The moves of addresses to one node, wherever they are now. */
  public static List<Addresses.Move> moves(List<Address> addresses, NodeSpec target) {
    return addresses.stream().map(address -> new Addresses.Move(address, target, false)).toList();
  }

  /** The key's value, which must be there. */
  public static <V> V at(Map<String, V> map, String key) {
    @Nullable V value = map.get(key);
    if (value == null) {
      throw new AssertionError("nothing for " + key + ", only " + map.keySet());
    }
    return value;
  }
}
