package dev.handoff.controller.adoption;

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
 * Delays a group's first start until the operator consents, if an exclusive service is already
 * running on several nodes. For example, a spec may declare Redis as an ordinary service while both
 * its primary and its replica are running. Handoff would then stop one of these copies, perhaps the
 * primary.
 */
public final class RunningCopies {

  private RunningCopies() {}

  /**
   * Returns the copies of a new group's services for which the first start needs the operator's
   * consent, or empty if the group may start.
   *
   * @param owner the node that would get the group, or null if no node is eligible
   * @param pendingCopies the copies that are {@linkplain #copiesAwaitingConsent already awaiting
   *     consent}, or null if there are none
   * @param places where each address points, by address name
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
    // Include an unreachable node if it was known to run the service. Otherwise, if a database's
    // primary rebooted now, its replica would get the group, and Handoff would stop the primary
    // when it came back.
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
    // Start the group without asking the operator if only the chosen node still runs the services,
    // and that node already has all the addresses. Checking the addresses ensures that clients stay
    // on the same server. Otherwise, a brief restart of a database's primary could send them to the
    // replica.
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

  /**
   * Returns the running copies for which the group is still awaiting the operator's consent.
   * Returns null if the group was not waiting, or if consent or a new spec has ended the wait.
   */
  public static @Nullable Copies copiesAwaitingConsent(ClusterRecord record, GroupSpec group) {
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

  /**
   * Returns whether Handoff may stop running copies of the group's services, because the operator
   * has consented or because the spec itself stops the group.
   */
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

  /**
   * Returns whether the node reports the program in any state other than stopped. A copy whose
   * health check fails or cannot run is included, because it may still hold the only good data.
   */
  private static boolean mayBeRunning(Beat beat, String program) {
    return beat.resource(program)
        .filter(report -> report.state() != ResourceReport.State.STOPPED)
        .isPresent();
  }

  /**
   * Returns the record with consent to stop duplicate copies granted for each new group that had an
   * owner under a previous record. This happens, for example, if the record is lost during a
   * failover. The consent is saved now, because only the stored orders show the earlier ownership,
   * and this evaluation replaces them.
   */
  public static ClusterRecord grantConsentIfPreviouslyOwned(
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
