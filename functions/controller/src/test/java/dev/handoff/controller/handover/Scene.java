package dev.handoff.controller.handover;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Order;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What one evaluation has read about one group. By default node-a serves an elastic IP and httpd
 * under epoch 5, node-b is a backup, and placement chooses node-a.
 */
final class Scene {

  static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  static final Duration LATE_BOUND = Duration.ofSeconds(60);
  static final Address EIP = new Address.ElasticIp("eip", "eipalloc-1", null, Map.of());
  static final Service HTTPD = service(new ServiceType.Systemd("httpd"));

  /** From node-a, whose silence had lasted four seconds. */
  static final Handover AWAY =
      Handover.start(
          "node-a",
          new Cause.NodeUnreachable("node-a"),
          NOON.minusSeconds(5),
          Duration.ofSeconds(4));

  Assignment assignment =
      TestRecords.assignment(5, "node-a", "boot-1", new Phase.Settled(), null, List.of(), null);
  PlacementDecision choice =
      PlacementDecision.withoutOrdering("node-a", List.of(), new Cause.NoEligibleNode(), List.of());
  boolean mine;
  Fencing fence = Fencing.NONE;
  SelfFencing selfFencing = SelfFencing.IGNORE;
  List<Resource> resources = List.of(EIP, HTTPD);
  boolean managed = true;
  boolean overlap;
  List<ClusterOption> options = List.of();
  Map<String, ResourceOptions> own = Map.of();
  final Map<String, LivenessVerdict> verdicts = new TreeMap<>();

  /** Nodes that still report although they were removed from the spec. */
  final Set<String> outOfTheSpec = new HashSet<>();

  final Map<String, FormerPlans> formerPlans = new HashMap<>();
  final Map<String, Order> reported = new HashMap<>();

  final Map<String, Place> places = new HashMap<>();
  final Map<String, Moved> results = new HashMap<>();
  final Map<String, Fenced> fences = new HashMap<>();

  Scene() {
    prints("node-a", web(5, Progress.ACTIVE), httpd(State.RUNNING));
    prints("node-b", web(5, Progress.BACKUP), httpd(State.STOPPED));
  }

  static Service service(ServiceType kind) {
    return new Service(
        "httpd",
        kind,
        List.of(),
        Duration.ofSeconds(5),
        Duration.ofSeconds(1),
        Service.Runs.ACTIVE,
        80,
        List.of());
  }

  static GroupReport web(long epoch, Progress progress) {
    return new GroupReport("web", epoch, progress);
  }

  static ResourceReport httpd(State state) {
    return ResourceReport.basic("httpd", state, 0, null);
  }

  /** Returns a node's last beat. A null group report means that it has no orders for the group. */
  static Beat word(String node, @Nullable GroupReport group, ResourceReport... services) {
    return Beat.builder("c", node, "boot-1")
        .sequence(7)
        .uptime(Duration.ofSeconds(7))
        .sent(NOON.minusSeconds(1))
        .groups(group == null ? List.of() : List.of(group))
        .resources(List.of(services))
        .build();
  }

  Scene prints(String node, @Nullable GroupReport group, ResourceReport... services) {
    verdicts.put(node, LivenessVerdict.Alive.viaStore(word(node, group, services)));
    return this;
  }

  /** The node is unreachable, and this was its last report. */
  Scene saidLast(String node, GroupReport group, ResourceReport... services) {
    verdicts.put(
        node,
        LivenessVerdict.Unreachable.afterBeat(word(node, group, services), Duration.ofSeconds(4)));
    return this;
  }

  /** The node has shut down, and this was its last report. */
  Scene saidGoodBye(String node, @Nullable GroupReport group, ResourceReport... services) {
    verdicts.put(node, new LivenessVerdict.ShutDown(word(node, group, services)));
    return this;
  }

  /** An order is stored for the node, whether it has fetched it or not. */
  Scene reported(String node, long epoch, Role role) {
    reported.put(node, Order.forWholeGroup("web", epoch, role, Map.of()));
    return this;
  }

  /** The node was ordered to start the group, with these failures forgiven. */
  Scene forgiven(String node, Map<String, Long> upTo) {
    reported.put(node, Order.forWholeGroup("web", assignment.epoch(), Role.ACTIVE, upTo));
    return this;
  }

  /** The node may run the group under an order that the record does not know. */
  Scene heldBy(String node, long epoch) {
    return heldBy(node, Holder.inferred(epoch));
  }

  Scene heldBy(String node, Holder holder) {
    Map<String, Holder> holders = new TreeMap<>(assignment.holders());
    holders.put(node, holder);
    return record(now -> now.withHolders(holders));
  }

  Scene selfFencing() {
    selfFencing = new SelfFencing(Duration.ofSeconds(3), SelfFencing.Action.STOP);
    return this;
  }

  Scene fencing() {
    fence = Fencing.STOP;
    return this;
  }

  Scene in(Phase phase) {
    return record(now -> now.withPhase(phase));
  }

  /** The group was given to that node's first boot. */
  Scene ownedBy(@Nullable String node) {
    return record(now ->
        new Assignment(
            now.epoch(),
            node,
            node == null ? null : "boot-1",
            now.phase(),
            now.callsMayLandUntil(),
            now.moves(),
            now.lastMove(),
            now.hold(),
            now.inactive(),
            now.awaitingInspection(),
            Map.of(),
            null,
            null,
            null,
            null,
            null,
            null,
            null));
  }

  Scene record(UnaryOperator<Assignment> change) {
    assignment = change.apply(assignment);
    return this;
  }

  /** Placement wants the group there, for this cause, without these resources. */
  Scene chosen(@Nullable String node, Cause cause, String... stopped) {
    choice = PlacementDecision.withoutOrdering(node, List.of(stopped), cause, List.of("why"));
    return this;
  }

  HandoverContext context() {
    GroupSpec group =
        new GroupSpec(
            "web",
            resources,
            Meta.PACEMAKER,
            GroupSpec.TargetRole.STARTED,
            managed,
            overlap,
            own,
            null);
    ClusterSpec spec =
        new ClusterSpec(
            "c",
            BeatSpec.withoutLink(Duration.ofSeconds(1), Duration.ofSeconds(4)),
            selfFencing,
            fence,
            Limits.DEFAULT,
            true,
            verdicts.keySet().stream()
                .filter(name -> !outOfTheSpec.contains(name))
                .map(name -> NodeSpec.declared(name, "i-" + name, "eni-" + name, Map.of()))
                .toList(),
            List.of(group),
            List.of(),
            List.of(),
            options,
            null,
            List.of());
    Map<String, NodeRecord> nodes = new TreeMap<>();
    verdicts
        .keySet()
        .forEach(
            node -> nodes.put(node, NodeRecord.NEVER_SEEN.withFormerPlans(formerPlans.get(node))));
    return new HandoverContext(
        TestRecords.cluster(spec, nodes, Map.of(), List.of(), false, null, null, 1, List.of()),
        group,
        choice,
        new ClusterLiveness(verdicts),
        true,
        reported,
        places,
        results,
        mine ? Instant.EPOCH : null,
        fences,
        LATE_BOUND,
        NOON,
        NOON);
  }

  Step advance() {
    return Handovers.advance(context(), assignment);
  }

  /** The handover that a step begins. */
  static ClusterEvent.HandoverBegun begun(Step step) {
    return assertInstanceOf(ClusterEvent.HandoverBegun.class, step.events().getFirst());
  }
}
