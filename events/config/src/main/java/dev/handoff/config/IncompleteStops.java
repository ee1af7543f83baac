package dev.handoff.config;

import dev.handoff.config.OpenChoice.Answer;
import dev.handoff.config.OpenChoice.Offer;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.spec.TargetRoles;
import java.util.List;

/**
 * Finds the groups that a file stops, but that would keep serving. A stop leaves the cloud's
 * addresses where they are, and does not stop a service with {@code runs: everywhere}. Handoff
 * would then call the group stopped, and no longer protect the clients that it still serves.
 *
 * <p>Each finding is an {@link OpenChoice}, so a stored spec with such a group keeps running.
 */
record IncompleteStops(ClusterSpec spec, Names names, Problems problems) {

  void report() {
    spec.groups().stream()
        .filter(group -> isStopped(group) && !stopsANeededProgram(group) && staysReachable(group))
        .flatMap(group ->
            group.servicesStartedEverywhere().stream()
                .filter(service -> isNeededProgram(group, service)))
        .map(Service::name)
        .distinct()
        .filter(service -> spec.groupsWithResource(service).stream().allMatch(this::isStopped))
        .forEach(this::askHowToStop);
  }

  private boolean isStopped(GroupSpec group) {
    return spec.stopsAll() || TargetRoles.isStopped(group);
  }

  private static boolean stopsANeededProgram(GroupSpec group) {
    return group.controlledServices().stream().anyMatch(each -> isNeededProgram(group, each));
  }

  private static boolean isNeededProgram(GroupSpec group, Service service) {
    return !(service.kind() instanceof ServiceType.InterfaceAddress)
        && !group.isOptional(service.name());
  }

  /** Returns false if the stop takes each of the group's addresses off the owner's interface. */
  private boolean staysReachable(GroupSpec group) {
    List<String> started =
        spec.stopsAll()
            ? List.of()
            : TargetRoles.startedResources(group).stream().map(Resource::name).toList();
    List<Service> stopped =
        group.controlledServices().stream().filter(each -> !started.contains(each.name())).toList();
    return group.addresses().isEmpty()
        || group.addresses().stream()
            .anyMatch(address -> stopped.stream().noneMatch(each -> carries(each, address)));
  }

  /** Returns whether a service adds the IP at which the packets for an address arrive. */
  private static boolean carries(Service service, Address address) {
    return service.name().equals(address.name())
        || (address instanceof Address.ElasticIp elastic
            && service.kind() instanceof ServiceType.InterfaceAddress local
            && local.address().equals(elastic.privateIp()));
  }

  /**
   * Offers the edit with which Handoff stops the service. {@code managed: false} is no such edit:
   * the service would keep serving, and placement would keep the group on its node.
   */
  private void askHowToStop(String service) {
    Offer offer =
        spec.groupsWithResource(service).size() > 1
            ? new Offer(
                Answer.STOPS_SERVICE,
                "remove it from each group",
                List.of(
                    "Handoff stops the service on all nodes. Also remove a group that is then empty.",
                    "Add it again when you start one of the groups."))
            : new Offer(
                Answer.STOPS_SERVICE,
                "runs: active",
                List.of(
                    "This replaces 'runs: everywhere'. Handoff stops the service on all nodes.",
                    "Change it back when you start the group again."));
    problems.askForChoice(
        names.placeOfResource(service),
        Problems.quote(service)
            + " runs everywhere, so it would keep serving although its group is stopped; make this change:",
        List.of(offer),
        List.of());
  }
}
