package dev.handoff.ui.status;

import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.text.Row.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes the addresses and services of groups. */
final class MemberText {

  private static final Set<State> ACTIVE_STATES =
      Set.of(State.RUNNING, State.STARTING, State.STOPPING);

  private final ClusterView view;

  MemberText(ClusterView view) {
    this.view = view;
  }

  /** Describes the location and type of one of a group's addresses or services. */
  String describe(GroupView group, String resourceName) {
    Optional<AddressView> address = findAddress(resourceName);
    if (address.isPresent()) {
      AddressView found = address.get();
      String url = found.url() == null ? "" : "  " + found.url();
      return "%s  (%s)%s%s"
          .formatted(
              found.place(), found.description(), url, describeInterfaceState(group, resourceName));
    }
    List<ServiceView> serviceViews = findServiceViews(group, resourceName);
    String kind = serviceViews.stream().map(ServiceView::description).findFirst().orElse("");
    return "%s  (%s)".formatted(describeServiceLocation(group, serviceViews), kind);
  }

  /**
   * Returns the status symbol for an address or service. An address is healthy if it points to the
   * group's owner, and a service is healthy if it runs on the owner.
   */
  Mark statusMarkFor(GroupView group, String resourceName) {
    String owner = group.owner();
    if (owner == null) {
      return Mark.NONE;
    }
    boolean active = group.state() == GroupState.ACTIVE;
    Optional<AddressView> address = findAddress(resourceName);
    if (address.isPresent()) {
      boolean pointsToOwner = owner.equals(address.get().node());
      boolean isLocationKnown = address.get().known();
      return pointsToOwner
          ? Mark.HEALTHY
          : active ? (isLocationKnown ? Mark.BROKEN : Mark.WARNING) : Mark.MOVING;
    }
    State state =
        findServiceViews(group, resourceName).stream()
            .filter(s -> s.node().equals(owner))
            .map(ServiceView::state)
            .findFirst()
            .orElse(State.STOPPED);
    return switch (state) {
      case RUNNING -> Mark.HEALTHY;
      case FAILED -> Mark.BROKEN;
      case STARTING, STOPPING -> Mark.MOVING;
      case STOPPED, UNKNOWN -> active ? Mark.WARNING : Mark.NONE;
    };
  }

  private Optional<AddressView> findAddress(String resourceName) {
    return view.addresses().stream().filter(a -> a.name().equals(resourceName)).findFirst();
  }

  private static List<ServiceView> findServiceViews(GroupView group, String resourceName) {
    return group.services().stream().filter(s -> s.name().equals(resourceName)).toList();
  }

  /**
   * Returns a note if the owner has not configured the address on its network interface, otherwise
   * an empty string.
   */
  private static String describeInterfaceState(GroupView group, String address) {
    return group.services().stream()
        .filter(s -> s.name().equals(address) && s.node().equals(group.owner()))
        .filter(s -> s.state() != State.RUNNING)
        .map(s -> "  on the interface: " + Kebab.of(s.state()))
        .findFirst()
        .orElse("");
  }

  /**
   * Describes the nodes on which a service is active or in an unknown state. If there are none, the
   * text says that the service has failed on the owner or is stopped.
   */
  private String describeServiceLocation(GroupView group, List<ServiceView> serviceViews) {
    Map<String, List<String>> nodes = new TreeMap<>();
    serviceViews.stream()
        .filter(s -> ACTIVE_STATES.contains(s.state()) || isUnexpectedlyUnknown(s))
        .forEach(s ->
            nodes.computeIfAbsent(Kebab.of(s.state()), key -> new ArrayList<>()).add(s.node()));
    String locations =
        nodes.entrySet().stream()
            .map(state -> state.getKey() + " on " + String.join(", ", state.getValue()))
            .collect(Collectors.joining("; "));
    return !locations.isEmpty()
        ? locations
        : serviceViews.stream()
            .filter(s -> s.node().equals(group.owner()) && s.state() == State.FAILED)
            .map(s -> "FAILED on " + s.node())
            .findFirst()
            .orElse("stopped");
  }

  /**
   * Returns whether the service's state is unknown although its node is online or only overdue. On
   * an offline node, an unknown state is expected.
   */
  boolean isUnexpectedlyUnknown(ServiceView service) {
    return service.state() == State.UNKNOWN
        && view.nodes().stream()
            .anyMatch(n ->
                n.name().equals(service.node())
                    && Set.of(NodeState.ONLINE, NodeState.OVERDUE).contains(n.presence()));
  }
}
