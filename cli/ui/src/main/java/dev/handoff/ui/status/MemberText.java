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

  /** Describes a member's location and kind. */
  String describe(GroupView group, String name) {
    Optional<AddressView> address = address(name);
    if (address.isPresent()) {
      AddressView found = address.get();
      String url = found.url() == null ? "" : "  " + found.url();
      return "%s  (%s)%s%s"
          .formatted(found.place(), found.description(), url, onMachine(group, name));
    }
    List<ServiceView> all = services(group, name);
    String kind = all.stream().map(ServiceView::description).findFirst().orElse("");
    return "%s  (%s)".formatted(location(group, all), kind);
  }

  /** Returns a member's mark. It is healthy if it points to, or runs on, the owner. */
  Mark mark(GroupView group, String name) {
    String owner = group.owner();
    if (owner == null) {
      return Mark.NONE;
    }
    boolean active = group.state() == GroupState.ACTIVE;
    Optional<AddressView> address = address(name);
    if (address.isPresent()) {
      boolean there = owner.equals(address.get().node());
      boolean asked = address.get().known();
      return there ? Mark.HEALTHY : active ? (asked ? Mark.BROKEN : Mark.WARNING) : Mark.MOVING;
    }
    State state =
        services(group, name).stream()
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

  private Optional<AddressView> address(String name) {
    return view.addresses().stream().filter(a -> a.name().equals(name)).findFirst();
  }

  private static List<ServiceView> services(GroupView group, String name) {
    return group.services().stream().filter(s -> s.name().equals(name)).toList();
  }

  /** Returns a note if the owner has not put the address on its interface. */
  private static String onMachine(GroupView group, String address) {
    return group.services().stream()
        .filter(s -> s.name().equals(address) && s.node().equals(group.owner()))
        .filter(s -> s.state() != State.RUNNING)
        .map(s -> "  on the interface: " + Kebab.of(s.state()))
        .findFirst()
        .orElse("");
  }

  /** Describes where a service runs, or else whether it has failed. */
  private String location(GroupView group, List<ServiceView> all) {
    Map<String, List<String>> nodes = new TreeMap<>();
    all.stream()
        .filter(s -> ACTIVE_STATES.contains(s.state()) || isUnknown(s))
        .forEach(s ->
            nodes.computeIfAbsent(Kebab.of(s.state()), key -> new ArrayList<>()).add(s.node()));
    String there =
        nodes.entrySet().stream()
            .map(state -> state.getKey() + " on " + String.join(", ", state.getValue()))
            .collect(Collectors.joining("; "));
    return !there.isEmpty()
        ? there
        : all.stream()
            .filter(s -> s.node().equals(group.owner()) && s.state() == State.FAILED)
            .map(s -> "FAILED on " + s.node())
            .findFirst()
            .orElse("stopped");
  }

  /** Ignores offline nodes, whose services are expected to be unknown. */
  boolean isUnknown(ServiceView service) {
    return service.state() == State.UNKNOWN
        && view.nodes().stream()
            .anyMatch(n ->
                n.name().equals(service.node())
                    && Set.of(NodeState.ONLINE, NodeState.OVERDUE).contains(n.presence()));
  }
}
