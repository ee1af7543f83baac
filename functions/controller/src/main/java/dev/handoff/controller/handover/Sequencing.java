package dev.handoff.controller.handover;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the handovers of different groups follow the spec's {@code order} constraints. Placement
 * decides whether a group may run; this decides when it starts and stops.
 *
 * <ul>
 *   <li>{@code then} is neither started nor given its addresses before {@code first} runs.
 *   <li>With a symmetrical order, {@code first} stops only after {@code then} has, if both stop.
 *   <li>With a mandatory and symmetrical order, {@code then} restarts whenever {@code first} does.
 * </ul>
 *
 * An order that names a resource makes the whole groups wait. The spec has no cycle of groups, and
 * a stop never waits for a start, so there is no deadlock.
 */
public final class Sequencing {
  private Sequencing() {}

  /** An order constraint, with the groups of its two ends. */
  private record Edge(GroupSpec first, GroupSpec then, Constraint.Order order) {
    boolean restarts() {
      return order.mandatory() && order.bothWays();
    }

    /** Returns the resources that {@code then} needs: the named one, and those before it. */
    List<String> needed() {
      List<String> all = first.resources().stream().map(Resource::name).toList();
      return all.contains(order.first()) ? all.subList(0, all.indexOf(order.first()) + 1) : all;
    }

    /** Whether a handover of {@code first} takes away something that is needed. */
    boolean needsTheOwner() {
      List<String> needed = needed();
      return Stream.concat(first.addresses().stream(), first.exclusiveServices().stream())
          .anyMatch(resource -> needed.contains(resource.name()));
    }
  }

  private static Stream<Edge> edges(ClusterSpec spec) {
    return spec.constraints().stream()
        .flatMap(c -> c instanceof Constraint.Order order ? Stream.of(order) : Stream.empty())
        .map(order ->
            new Edge(
                spec.groupOf(order.first()).orElseThrow(),
                spec.groupOf(order.then()).orElseThrow(),
                order))
        .filter(edge -> edge.first().isManaged() && edge.then().isManaged());
  }

  /**
   * Returns the groups in the spec's order, except that each follows those that it starts after.
   */
  public static List<GroupSpec> inStartOrder(ClusterSpec spec) {
    if (spec.constraints().isEmpty()) {
      return spec.groups();
    }
    Map<String, List<GroupSpec>> before = new HashMap<>();
    edges(spec)
        .forEach(edge ->
            before.computeIfAbsent(edge.then().name(), _ -> new ArrayList<>()).add(edge.first()));
    List<GroupSpec> sorted = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    spec.groups().forEach(group -> visit(group, before, seen, sorted));
    return sorted;
  }

  private static void visit(
      GroupSpec group,
      Map<String, List<GroupSpec>> before,
      Set<String> seen,
      List<GroupSpec> sorted) {
    if (seen.add(group.name())) {
      before
          .getOrDefault(group.name(), List.of())
          .forEach(first -> visit(first, before, seen, sorted));
      sorted.add(group);
    }
  }

  /**
   * Returns a group's placement with what the groups before it demand now.
   *
   * @param read the record before this round's beats
   * @param record with this round's beats, and with this round's steps of the groups before it
   */
  public static PlacementDecision constrain(
      String group,
      Map<String, PlacementDecision> choices,
      ClusterRecord read,
      ClusterRecord record,
      ClusterLiveness liveness) {
    PlacementDecision choice = Objects.requireNonNull(choices.get(group), group);
    String awaits = null;
    String follows = null;
    for (Edge edge : edges(record.spec()).filter(e -> e.then().name().equals(group)).toList()) {
      if (choice.inactive().contains(edge.order().then())) {
        continue; // The rest of the group does not depend on it.
      }
      String first = edge.first().name();
      if (isAwaited(edge, Objects.requireNonNull(choices.get(first)), record, liveness)) {
        awaits = first;
      }
      if (edge.restarts() && (isInterrupted(edge, record) || hasJustFailed(edge, read, record))) {
        follows = first;
      }
    }
    return choice.withOrdering(awaits, follows);
  }

  private static boolean isAwaited(
      Edge edge, PlacementDecision choice, ClusterRecord record, ClusterLiveness liveness) {
    Assignment first = record.group(edge.first().name());
    Assignment then = record.group(edge.then().name());
    // More of a partially active group may run. A wait would stop the part that runs already.
    // A node without a start order is stopping anyway, and a new service can wait on its own.
    if (!edge.restarts()
        && then.phase().ordersStart()
        && then.awaitingInspection().isEmpty()
        && reports(liveness, then.owner(), edge.then())
            .anyMatch(Holders.ReportedState::runsGroup)) {
      return false;
    }
    Handover handover = first.phase().handoverUnderWay();
    boolean arrived =
        first.owner() != null
            && first.owner().equals(choice.node())
            && (handover == null || handover.cause().movesOnlyAddresses());
    if (!edge.order().mandatory()) {
      boolean stuck =
          first.hold() != null
              || (first.phase() instanceof Phase.Moving moving && moving.refusal() != null);
      return choice.node() != null && !arrived && !stuck;
    }
    boolean runs =
        arrived
            && Collections.disjoint(edge.needed(), first.inactive())
            && Collections.disjoint(edge.needed(), first.awaitingInspection())
            && (edge.first().exclusiveServices().isEmpty()
                || reports(liveness, first.owner(), edge.first())
                    .anyMatch(
                        r -> r.progress() == Progress.ACTIVE && !showsStopped(r, edge.needed())));
    return !runs;
  }

  /**
   * Returns whether a report shows one of the needed services as stopped, or not at all. For
   * example, an adopted owner reports "active" without the services that await an inspection. That
   * beat is still the newest when the wait ends.
   */
  private static boolean showsStopped(Holders.ReportedState report, List<String> needed) {
    return report.group().controlledServices().stream()
        .filter(service -> needed.contains(service.name()))
        .map(service -> report.beat().resource(service.name()).map(ResourceReport::state))
        .anyMatch(state -> state.isEmpty() || state.get() == ResourceReport.State.STOPPED);
  }

  private static Stream<Holders.ReportedState> reports(
      ClusterLiveness liveness, @Nullable String node, GroupSpec group) {
    return liveness.heartbeatOf(node).map(beat -> new Holders.ReportedState(beat, group)).stream();
  }

  private static boolean isInterrupted(Edge edge, ClusterRecord record) {
    return edge.needsTheOwner()
        && switch (record.group(edge.first().name()).phase()) {
          case Phase.Releasing releasing -> interrupts(releasing.handover());
          // An owner that runs the group again after its reboot skips Releasing.
          case Phase.Moving moving -> moving.handover().cause() instanceof Cause.NodeRebooted;
          default -> false;
        };
  }

  /**
   * Returns whether a handover stops something. A group that only starts, or gains resources where
   * it is, stops nothing.
   */
  private static boolean interrupts(Handover handover) {
    return handover.from() != null
        || !(handover.cause() instanceof Cause.FirstStart
            || handover.cause() instanceof Cause.NodeEligible);
  }

  /**
   * Returns whether this round's beats report a new failure of a needed service. A node restarts a
   * failed service by itself. The groups after it learn of that from its beat.
   */
  private static boolean hasJustFailed(Edge edge, ClusterRecord read, ClusterRecord record) {
    String owner = record.group(edge.first().name()).owner();
    return owner != null
        && edge.first().controlledServices().stream()
            .map(Service::name)
            .filter(edge.needed()::contains)
            .anyMatch(service ->
                record.node(owner).failures(service).count()
                    > read.node(owner).failures(service).count());
  }

  /** Whether other groups must see that this handover has begun before it goes on. */
  static boolean concernsOthers(ClusterSpec spec, String group, Handover handover) {
    return interrupts(handover)
        && edges(spec)
            .anyMatch(edge -> edge.first().name().equals(group) && edge.order().bothWays());
  }

  /** Returns the groups that restart whenever this one moves, without those after them. */
  public static List<String> restartedBy(ClusterSpec spec, String group) {
    return edges(spec)
        .filter(
            edge -> edge.first().name().equals(group) && edge.restarts() && edge.needsTheOwner())
        .map(edge -> edge.then().name())
        .toList();
  }

  /** Whether a group is ordered after another one. */
  public static boolean hasPredecessor(ClusterSpec spec, String group) {
    return edges(spec).anyMatch(edge -> edge.then().name().equals(group));
  }

  /**
   * Returns a group that has to stop before the holders of this one may; empty: there is none.
   * Nobody waits for a node that is offline, or stops in order on one.
   */
  public static Optional<String> stopsFirst(ClusterRecord record, String group) {
    if (!isStopping(record, group)) {
      return Optional.empty();
    }
    return edges(record.spec())
        .filter(edge -> edge.first().name().equals(group) && edge.order().bothWays())
        .filter(edge -> edge.order().mandatory() || record.group(edge.then().name()).hold() == null)
        .map(edge -> edge.then().name())
        .filter(then -> isStopping(record, then))
        .findFirst();
  }

  private static boolean isStopping(ClusterRecord record, String group) {
    Assignment assignment = record.group(group);
    return assignment.phase() instanceof Phase.Releasing
        && assignment.otherHolders().stream()
            .anyMatch(node -> record.node(node).presence() == Presence.ONLINE);
  }
}
