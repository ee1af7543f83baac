package dev.handoff.ui.status;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.serving.Takeovers;
import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.ClusterEvent.NodePoweredOff;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.Hold;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Warning;
import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SortedCopy;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a cluster's status, built from the controller's record, the nodes' reports and the
 * address locations.
 *
 * @param at the time of the snapshot
 * @param alerts the critical alerts that are open
 * @param hold why the whole cluster is on hold, or null if it is not on hold
 * @param deletionPolicy the deletion policy, or null unless the cluster is being destroyed
 * @param constraints a one-line description of each constraint in the spec
 * @param runtimeConstraints the manual moves and bans, and the constraints that failures have
 *     caused
 * @param incidents the open incidents
 * @param warnings the conditions that need an operator, except those that other fields already show
 * @param maintenanceUntil when maintenance mode expires, or null if it is off or never expires
 */
public record ClusterView(
    String cluster,
    Instant at,
    List<OpenAlert> alerts,
    boolean maintenance,
    @Nullable HoldView hold,
    @Nullable DeletionPolicy deletionPolicy,
    List<NodeView> nodes,
    List<GroupView> groups,
    List<AddressView> addresses,
    List<String> constraints,
    List<ConstraintView> runtimeConstraints,
    List<IncidentView> incidents,
    List<Warning> warnings,
    @Nullable Instant maintenanceUntil) {

  public ClusterView {
    alerts = List.copyOf(alerts);
    nodes = List.copyOf(nodes);
    groups = List.copyOf(groups);
    addresses = List.copyOf(addresses);
    constraints = List.copyOf(constraints);
    runtimeConstraints = List.copyOf(runtimeConstraints);
    incidents = List.copyOf(incidents);
    warnings = List.copyOf(warnings);
  }

  /**
   * The reason why a group or the cluster is on hold, which means that the controller does not move
   * it. The move limit is an exception: a group at that limit still fails over.
   *
   * @param kind the name of the hold, such as {@code stop-failed}
   * @param node the node that could not be stopped or fenced, or null for other kinds of hold
   * @param until when the move limit ends, or null for other kinds of hold
   * @param message a human-readable reason and remedy
   */
  public record HoldView(
      String kind, @Nullable String node, @Nullable Instant until, String message) {

    /** Returns the view of a hold, or null if there is none. */
    public static @Nullable HoldView of(@Nullable Hold hold) {
      if (hold == null) {
        return null;
      }
      String node =
          switch (hold) {
            case Hold.StopFailed failed -> failed.node();
            case Hold.FenceRefused refused -> refused.node();
            case Hold.FenceUnconfirmed unconfirmed -> unconfirmed.node();
            default -> null;
          };
      Instant until = hold instanceof Hold.MoveLimitReached limit ? limit.until() : null;
      return new HoldView(Kebab.of(hold.getClass()), node, until, hold.describe());
    }
  }

  /**
   * The status of a node that is joining or leaving its Auto Scaling pool, or that has replaced
   * another node.
   *
   * @param detail a human-readable text that says what the node waits for, why it is leaving, or
   *     which node it has replaced
   */
  public record MemberView(MemberState state, String detail) {

    /** Returns the state and the detail as one phrase. */
    public String describe() {
      return state == MemberState.IN_SERVICE ? detail : Kebab.of(state) + ": " + detail;
    }
  }

  /** The lifecycle stage of a node in an Auto Scaling pool. */
  public enum MemberState {
    JOINING,
    IN_SERVICE,
    DRAINING
  }

  /**
   * The status of one node.
   *
   * @param attributes the attributes that location rules can test, from the spec and from probes
   * @param follows for each group that follows a primary, whether the group's check reports this
   *     node as the primary
   * @param lastHeard when the node sent its last heartbeat, or null unless the node is overdue
   * @param link the state of the peer link to each other node, by name, or null if there is no peer
   *     link or no recent heartbeat
   * @param member the node's status in its pool, or null unless the node is joining, is leaving or
   *     has replaced another node
   * @param oldBeacon the version of the node's beacon, or null unless it is older than the
   *     controller's version
   * @param poweredOff the power-off by Handoff that the node has not returned from, or null if
   *     there is none
   */
  public record NodeView(
      String name,
      NodeState presence,
      boolean standby,
      Map<String, String> attributes,
      Map<String, Probe.Primary.Result> follows,
      @Nullable Instant lastHeard,
      @Nullable Map<String, LinkReport.State> link,
      @Nullable MemberView member,
      @Nullable String oldBeacon,
      @Nullable NodePoweredOff poweredOff) {
    public NodeView {
      attributes = SortedCopy.of(attributes);
      follows = SortedCopy.of(follows);
      link = link == null ? null : SortedCopy.of(link);
    }
  }

  /**
   * The status of one group.
   *
   * @param owner the group's active node, or null if it has none
   * @param detail what the group waits for or why it is stopped or on hold, or null if there is
   *     nothing to explain
   * @param reasons why each node may not run the stopped group, why a service is waiting to start
   *     or restart, how long a failover waits for the owner, and when a node that has failed is
   *     tried again
   * @param resources the names of the group's addresses and services, in start order
   * @param managed whether the controller may move the group
   * @param backups the other nodes that can take over the whole group now, beginning with the one
   *     that {@code handoff move} would choose
   * @param lastResort an explanation for each backup that may be used for a failover but not for a
   *     switchover, by node name
   * @param ineligible the other nodes that cannot take over, with the reasons
   * @param lacksBackup whether the spec expects the group to fail over, but no node can take over
   * @param despiteStop what clients still find of a group that the spec has stopped, such as "it
   *     still answers on a", or null for any other group
   * @param unready why a node is not yet confirmed as ready to take over the group, by node name
   * @param availability whether the group is served
   * @param hold why the group is on hold, or null if it is not on hold
   */
  public record GroupView(
      String name,
      GroupState state,
      @Nullable String owner,
      long epoch,
      @Nullable String detail,
      List<String> reasons,
      List<String> resources,
      List<ServiceView> services,
      boolean managed,
      List<String> backups,
      Map<String, String> lastResort,
      List<IneligibleNode> ineligible,
      @OmittedIfFalse boolean lacksBackup,
      @Nullable String despiteStop,
      Map<String, String> unready,
      ServiceStatus availability,
      @Nullable HoldView hold) {
    public GroupView {
      unready = SortedCopy.of(unready);
      reasons = List.copyOf(reasons);
      resources = List.copyOf(resources);
      services = List.copyOf(services);
      backups = List.copyOf(backups);
      lastResort = SortedCopy.of(lastResort);
      ineligible = List.copyOf(ineligible);
    }

    /** Returns whether the spec stops the group, but the stop leaves it served. */
    public boolean isServedDespiteStop() {
      return despiteStop != null;
    }

    /**
     * Returns the backups that can be the target of a switchover, which excludes those that are
     * only a last resort for a failover.
     */
    public List<String> switchoverCandidates() {
      return backups.stream().filter(node -> !lastResort.containsKey(node)).toList();
    }

    /**
     * Returns a copy without the values that change merely as time passes, such as texts that
     * contain durations.
     */
    GroupView withoutTimes() {
      return new GroupView(
          name,
          state,
          owner,
          epoch,
          state == GroupState.HELD ? null : detail,
          reasons,
          resources,
          services,
          managed,
          backups,
          lastResort,
          ineligible,
          lacksBackup,
          despiteStop,
          unready,
          new ServiceStatus(
              availability.state(),
              availability.node(),
              null,
              null,
              availability.outage(),
              availability.probablyDown()),
          hold);
    }
  }

  /**
   * A node that cannot take over a group.
   *
   * @param why the reason why the node cannot take over
   * @param remedies the commands that would make the node eligible, if any
   */
  public record IneligibleNode(String node, String why, List<String> remedies) {
    public IneligibleNode {
      remedies = List.copyOf(remedies);
    }
  }

  /**
   * An open incident for which an alert was raised.
   *
   * @param id the ID of the incident's first alert
   * @param times the number of consecutive occurrences, or 0 if the incident was not caused by a
   *     fault
   */
  public record IncidentView(IncidentSubject about, String id, Instant since, int times) {}

  /**
   * The status of a service on one node.
   *
   * @param description the service's type and target, for example {@code systemd httpd}
   * @param threshold the failure count at which the service's group leaves the node
   * @param lastFailure the time of the last counted failure, or null if there is none
   * @param lastDetail the cause of the last counted failure, or null if there is no failure or its
   *     cause is unknown
   * @param expires when the failure count expires, or null if the count is 0 or does not expire
   *     with time alone
   * @param detail the node's explanation of the current state, or null if there is none
   */
  public record ServiceView(
      String name,
      String description,
      String node,
      State state,
      int failCount,
      Score threshold,
      @Nullable Instant lastFailure,
      @Nullable String lastDetail,
      @Nullable Instant expires,
      @Nullable String detail) {}

  /**
   * A floating address and its current location.
   *
   * @param type the address's type in the spec, such as {@code elastic-ip}
   * @param ip the IP address without a prefix length, or null for a route to a network and for a
   *     public IP that the cloud has never reported
   * @param destination the destination of a route, or null for other types
   * @param description the type and address for display, for example {@code elastic-ip
   *     203.0.113.10}
   * @param node the node that the address points to, or null if it points to no node of this
   *     cluster
   * @param place the address's location, for display
   * @param known whether the location could be read
   * @param url the URL at which the lab serves the address, or null outside the lab
   */
  public record AddressView(
      String name,
      String type,
      @Nullable String ip,
      @Nullable String destination,
      String description,
      @Nullable String node,
      String place,
      boolean known,
      @Nullable String url) {}

  /**
   * A constraint that is not in the spec, but was created by a manual move or ban, or by a failure.
   *
   * @param until when the constraint expires, or null if it never expires
   * @param undo the command that removes the constraint
   */
  public record ConstraintView(
      String group, String node, Kind kind, @Nullable Instant until, String undo) {

    /** Describes the constraint's effect, as a phrase that follows the group's name. */
    public String describe() {
      return switch (kind) {
        case PREFER -> "prefers " + node + " since a move";
        case MOVE -> "asked to move to " + node;
        case AWAY, AT_RISK, DRAIN -> "asked to leave " + node;
        case BAN -> "BANNED from " + node;
        case ADDRESS_REFUSED -> "the cloud refused to move it to " + node;
        case OUTSIDE_CHECK_FAILED -> "its outside-check failed on " + node;
        case START_FAILED -> "failed to start or take over on " + node;
        case PINNED -> node + " still serves it, because its move has failed";
      };
    }
  }

  /**
   * Builds the view from the cluster's record, the heartbeats and the address locations.
   *
   * @param readings the result of reading each node's heartbeat, by node name
   * @param addressLocations the location of each address, or an empty list if the cloud was not
   *     queried
   * @param urls the URL at which the lab serves each address, by address name, or an empty map
   *     outside the lab
   * @param now the current time
   */
  public static ClusterView of(
      ClusterRecord record,
      Map<String, NodeReading> readings,
      List<Located> addressLocations,
      Map<String, String> urls,
      Instant now) {
    return new ClusterViewBuilder(record, readings, Serving.placesByAddress(addressLocations), now)
        .build(addressLocations, urls);
  }

  /** Returns a copy without clock-dependent values, to detect changes. */
  public ClusterView withoutTimes() {
    return new ClusterView(
        cluster,
        Instant.EPOCH,
        alerts,
        maintenance,
        hold,
        deletionPolicy,
        nodes,
        groups.stream().map(GroupView::withoutTimes).toList(),
        addresses,
        constraints,
        runtimeConstraints,
        incidents,
        warnings,
        maintenanceUntil);
  }

  /** Returns why no group fails over, even if it has a backup, or empty if groups can. */
  public Optional<String> describeFailoverSuspension() {
    return Takeovers.describeSuspension(maintenance, hold != null);
  }

  /** Returns whether each group is served, by name. */
  public Map<String, ServiceStatus> availability() {
    return groups.stream().collect(Collectors.toMap(GroupView::name, GroupView::availability));
  }

  /** Describes an address location. */
  public static String describe(Place place) {
    return switch (place) {
      case Place.AtNode at -> "at " + at.node();
      case Place.AtFallback at -> "at its fallback " + at.gateway();
      case Place.Elsewhere elsewhere -> "elsewhere: at " + elsewhere.detail();
      case Place.Nowhere _ -> "nowhere";
      case Place.Unreadable unreadable -> "not known: " + unreadable.detail();
    };
  }
}
