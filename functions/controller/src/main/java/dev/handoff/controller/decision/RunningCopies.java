package dev.handoff.controller.decision;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Copies;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * <em>A first start stops nothing that nobody has agreed to.</em> For example, a spec names Redis
 * as an ordinary service, while its master and its replica run. Handoff would keep one of them,
 * perhaps the replica.
 */
final class RunningCopies {

  private RunningCopies() {}

  /**
   * Returns the copies that keep a new group waiting; empty: it may start.
   *
   * @param owner the node that would get the group; null: none
   * @param pendingCopies the {@linkplain #copiesAwaitingConsent question} that is still open; null:
   *     none
   * @param places where the addresses point, by name
   */
  static Optional<Copies> findCopiesNeedingConsent(
      ClusterRecord record,
      GroupSpec group,
      ClusterLiveness liveness,
      @Nullable String owner,
      @Nullable Copies pendingCopies,
      Map<String, Place> places) {
    if (mayStopCopies(record, group)) {
      return Optional.empty();
    }
    // The master's node reboots during the wait. If only nodes that are heard counted, the replica
    // would get the group, and the master would be stopped when it is back.
    List<String> knownNodes = pendingCopies == null ? List.of() : pendingCopies.nodes();
    List<Beat> beats =
        liveness.verdicts().stream()
            .flatMap(verdict ->
                verdict.lastBeat().stream()
                    .filter(beat ->
                        verdict.heartbeatIfReachable().isPresent()
                            || knownNodes.contains(beat.node())))
            .toList();
    List<String> programs =
        group.controlledServices().stream()
            .filter(service -> !(service.kind() instanceof ServiceType.InterfaceAddress))
            .map(Service::name)
            .filter(name ->
                (pendingCopies != null && pendingCopies.programs().contains(name))
                    || beats.stream().anyMatch(beat -> mayBeRunning(beat, name)))
            .toList();
    List<String> nodes =
        beats.stream()
            .filter(beat -> programs.stream().anyMatch(name -> mayBeRunning(beat, name)))
            .map(Beat::node)
            .sorted()
            .toList();
    if (pendingCopies == null) {
      return nodes.size() > 1
          ? Optional.of(new Copies(programs, nodes, List.of(), owner))
          : Optional.empty();
    }
    // A package upgrade stops the master for ten seconds, which looks like a stop by an operator.
    // That answers the question only if the clients stay with the copy that they use already.
    if (owner != null && nodes.equals(List.of(owner)) && hasAllAddresses(group, owner, places)) {
      return Optional.empty();
    }
    List<String> stopped =
        Stream.concat(knownNodes.stream(), pendingCopies.stopped().stream())
            .filter(node -> !nodes.contains(node))
            .sorted()
            .toList();
    return Optional.of(new Copies(programs, nodes, stopped, owner));
  }

  /** Returns the copies of a wait that neither a yes nor a new spec has ended; null: none. */
  static @Nullable Copies copiesAwaitingConsent(ClusterRecord record, GroupSpec group) {
    Copies pendingCopies = record.group(group.name()).copies();
    List<Service> controlled =
        group.managed() ? group.controlledServices() : group.exclusiveServices();
    return pendingCopies != null
            && !mayStopCopies(record, group)
            && controlled.stream()
                .anyMatch(service -> pendingCopies.programs().contains(service.name()))
        ? pendingCopies
        : null;
  }

  /** A spec that stops the group says itself that no copy is to run. */
  private static boolean mayStopCopies(ClusterRecord record, GroupSpec group) {
    return record.agreed().contains(group.name())
        || RequiredResources.isStoppedBySpec(group)
        || record.spec().stopsAll();
  }

  private static boolean hasAllAddresses(GroupSpec group, String node, Map<String, Place> places) {
    return !group.addresses().isEmpty()
        && group.addresses().stream()
            .allMatch(address -> new Place.AtNode(node).equals(places.get(address.name())));
  }

  /** A copy whose check fails, or cannot be made, may still hold the only good data. */
  private static boolean mayBeRunning(Beat beat, String program) {
    return beat.resource(program)
        .filter(report -> report.state() != ResourceReport.State.STOPPED)
        .isPresent();
  }

  /**
   * Returns the record in which a new group counts as agreed if it has had an owner under a former
   * record. For example, the record is lost in the middle of a failover. Only the stored orders
   * show that, and this evaluation replaces them.
   */
  static ClusterRecord grantConsentIfPreviouslyOwned(
      ClusterRecord record, Map<String, NodeReading> readings) {
    List<Orders> previousOrders =
        readings.values().stream()
            .map(NodeReading::orders)
            .filter(Objects::nonNull)
            .filter(orders -> !orders.isClusterDestroyed() && !record.hasIssued(orders))
            .toList();
    Stream<String> owned =
        record.newGroupsWithPrograms().stream()
            .filter(group ->
                previousOrders.stream()
                    .flatMap(orders -> orders.findOrder(group).stream())
                    .anyMatch(order -> order.epoch() > 0));
    return previousOrders.isEmpty()
        ? record
        : record.withAgreed(Stream.concat(record.agreed().stream(), owned).toList());
  }
}
