package dev.handoff.controller.alert;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one or more groups from their clients' point of view, at the time when an alert is
 * sent. The alert's subject and text start with this state.
 *
 * @param addresses the display names of the addresses of the groups that are in this state. A group
 *     without an address is listed by its own name, so the list is never empty
 * @param sentence a description of the state in whole sentences
 */
record Clients(State state, List<String> addresses, String sentence) {

  /**
   * The states of a group as its clients see it, ordered from worst to best. An alert about several
   * groups reports the worst state.
   */
  enum State {
    DOWN("is DOWN"),
    PROBABLY_DOWN("is probably DOWN"),
    UNKNOWN("may be down"),
    AT_GATEWAY("uses the NAT gateway"),
    FAILING_OVER("is failing over"),
    MOVING("is moving"),
    STARTING("is starting"),
    SERVED("is served"),
    STOPPED("is stopped");

    private final String phrase;

    State(String phrase) {
      this.phrase = phrase;
    }

    /** Returns the words that follow the address in a subject. */
    String phrase() {
      return phrase;
    }
  }

  /**
   * Returns the worst state among the given groups, with the addresses of all groups in that state.
   *
   * @param statusByGroup the status of each group, by group name
   * @param isRecoveryStuck whether to report a handover in progress as an outage instead of as a
   *     move
   * @return the state, or empty if none of the groups has a status
   */
  static Optional<Clients> worstOfGroups(
      ClusterRecord record,
      List<GroupSpec> groups,
      Map<String, ServiceStatus> statusByGroup,
      boolean isRecoveryStuck) {
    List<Clients> perGroup =
        groups.stream()
            .filter(group -> statusByGroup.containsKey(group.name()))
            .map(g ->
                forGroup(
                    record,
                    g,
                    Objects.requireNonNull(statusByGroup.get(g.name())),
                    isRecoveryStuck))
            .toList();
    return perGroup.stream()
        .min(Comparator.comparing(Clients::state))
        .map(worst -> merge(perGroup.stream().filter(c -> c.state == worst.state).toList()));
  }

  private static Clients merge(List<Clients> inSameState) {
    Clients first = inSameState.getFirst();
    String description =
        inSameState.size() == 1
            ? first.sentence
            : first.state == State.SERVED
                ? "Clients of all groups are served."
                : first.sentence + " It is not the only group in this state: see 'Now'.";
    return new Clients(
        first.state, inSameState.stream().flatMap(c -> c.addresses.stream()).toList(), description);
  }

  private static Clients forGroup(
      ClusterRecord record, GroupSpec group, ServiceStatus status, boolean isRecoveryStuck) {
    State state = determineClientState(record, group, status, isRecoveryStuck);
    String name = group.name();
    String to = record.group(name).destination();
    String sentence =
        switch (state) {
          case SERVED -> status.describeAsSentence(name) + ".";
          case DOWN -> name + " is not served.";
          case UNKNOWN -> "It is not known whether " + name + " is served.";
          case PROBABLY_DOWN ->
              "%s is probably not served, because %s has stopped sending heartbeats. Handoff cannot see whether the service there still answers."
                  .formatted(name, Objects.requireNonNullElse(status.node(), "its node"));
          case AT_GATEWAY -> "The routes of " + name + " use the NAT gateway instead of a node.";
          case FAILING_OVER, MOVING ->
              "Clients of %s wait while it moves to %s. Another alert follows when that has finished or failed."
                  .formatted(name, to);
          case STARTING -> name + " is not served yet, because it is starting.";
          case STOPPED -> name + " is not served, because the spec stops it.";
        };
    List<String> addresses =
        state == State.AT_GATEWAY
            ? group.fallbackRoutes().stream().map(record::displayNameOf).toList()
            : addressNames(record, group);
    return new Clients(state, addresses, sentence);
  }

  private static State determineClientState(
      ClusterRecord record, GroupSpec group, ServiceStatus status, boolean isRecoveryStuck) {
    Assignment assignment = record.group(group.name());
    if (status.isServed()) {
      // The node's monitors pass even if the cloud drops the routed traffic before it arrives.
      return record.findSourceCheck(group, String.valueOf(status.node())).isPresent()
          ? State.UNKNOWN
          : State.SERVED;
    }
    if (status.outage() == ServiceStatus.Outage.INTENDED) {
      return State.STOPPED;
    }
    if (status.state() == ServiceStatus.State.FALLBACK
        || (assignment.fallback() != null && !assignment.isFallingBack())) {
      return State.AT_GATEWAY;
    }
    if (status.outage() == ServiceStatus.Outage.TRANSIENT && !isRecoveryStuck) {
      Phase.Handover handover = assignment.phase().handoverUnderWay();
      if (handover == null || handover.from() == null) {
        return State.STARTING;
      }
      return handover.cause().isFailure() ? State.FAILING_OVER : State.MOVING;
    }
    if (status.state() == ServiceStatus.State.NOT_SERVED) {
      return State.DOWN;
    }
    if (isUnreachable(record, status.node())) {
      return State.PROBABLY_DOWN;
    }
    // Report the group as down if a resource that it needs must stay stopped. The resource may
    // still be stopping, but no node will start it again.
    return RequiredResources.servesWithout(group, assignment.inactive())
        ? State.UNKNOWN
        : State.DOWN;
  }

  private static boolean isUnreachable(ClusterRecord record, @Nullable String node) {
    return record.hold() instanceof Hold.AllUnreachable
        || (node != null && record.node(node).presence() == NodeRecord.Presence.UNREACHABLE);
  }

  /**
   * Returns the display names of a group's addresses, or the group's name if it has no address.
   * Routes come last, because clients rarely know them.
   */
  static List<String> addressNames(ClusterRecord record, GroupSpec group) {
    List<String> all =
        group.addresses().stream()
            .sorted(Comparator.comparing(address -> address instanceof Address.Route))
            .map(record::displayNameOf)
            .distinct()
            .toList();
    return all.isEmpty() ? List.of(group.name()) : all;
  }
}
