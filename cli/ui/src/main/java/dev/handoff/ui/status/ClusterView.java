package dev.handoff.ui.status;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.Hold;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Warning;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SortedCopy;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a cluster: the controller's record, the nodes' reports and the address locations.
 *
 * @param at the controller's clock
 * @param alerts what is open in the pager
 * @param hold why the whole cluster is on hold; null if it is not
 * @param deletionPolicy the deletion policy; null unless the cluster is being destroyed
 * @param constraints the spec's constraints, one per line
 * @param runtimeConstraints manual moves and bans, and the marks that failures have left
 * @param incidents open incidents
 * @param warnings conditions that need an operator, except those that other members show
 * @param maintenanceUntil when maintenance expires; null if never, or if it is off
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
   * Why the controller does not act.
   *
   * @param kind the name of the hold, such as {@code stop-failed}
   * @param node the node that could not be stopped or fenced; null for other holds
   * @param until when the move limit ends; null for other holds
   * @param message the reason and the remedy, for people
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
   * How a node comes to its pool or leaves it.
   *
   * @param detail what it waits for, why it leaves, or which node it has replaced, for people
   */
  public record MemberView(MemberState state, String detail) {

    /** Returns the state and the detail as one phrase. */
    public String describe() {
      return state == MemberState.IN_SERVICE ? detail : Kebab.of(state) + ": " + detail;
    }
  }

  /** The stage of a pool's member. */
  public enum MemberState {
    JOINING,
    IN_SERVICE,
    DRAINING
  }

  /**
   * A node.
   *
   * @param attributes what location rules can ask for: of the spec, and of probes
   * @param follows what the check of each group with {@code follows} says about this node, by group
   * @param lastHeard when an overdue node sent its last beat; otherwise null
   * @param link its link to each peer, by name; null without a link or without a recent beat
   * @param member how it comes to its pool or leaves it; null if there is nothing to say
   * @param oldBeacon the version of its beacon if that is older than the controller; otherwise null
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
      @Nullable String oldBeacon) {
    public NodeView {
      attributes = SortedCopy.of(attributes);
      follows = SortedCopy.of(follows);
      link = link == null ? null : SortedCopy.of(link);
    }
  }

  /**
   * A group.
   *
   * @param owner null if there is none
   * @param detail what it waits for, or why it is stopped or held; may be null
   * @param reasons why each node may not run the stopped group, or why a newly added service has
   *     not started
   * @param resources names of its addresses and services, in start order
   * @param managed whether the controller moves it
   * @param backups the other nodes that can take over the whole group now
   * @param lastResort for each of those that a switchover may not use, a sentence that says so
   * @param ineligible the other nodes that cannot, and why
   * @param unready by node, what it has yet to show before the group may depend on it
   * @param availability whether it is served
   * @param hold why the group is on hold; null if it is not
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

    /** Returns the nodes that can take over, and that a switchover may use too. */
    public List<String> switchoverCandidates() {
      return backups.stream().filter(node -> !lastResort.containsKey(node)).toList();
    }

    /** Returns the group without the texts that count seconds. */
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
          unready,
          new ServiceStatus(
              availability.state(), availability.node(), null, null, availability.outage()),
          hold);
    }
  }

  /**
   * A node that cannot take over a group.
   *
   * @param why the reason
   * @param remedies commands that fix it, if any
   */
  public record IneligibleNode(String node, String why, List<String> remedies) {
    public IneligibleNode {
      remedies = List.copyOf(remedies);
    }
  }

  /**
   * An incident that was alerted.
   *
   * @param id of its first alert
   * @param times consecutive occurrences; zero if no fault caused it
   */
  public record IncidentView(IncidentSubject about, String id, Instant since, int times) {}

  /**
   * A service on one node.
   *
   * @param description for example {@code systemd httpd}
   * @param threshold fail-count at which its group leaves the node
   * @param lastFailure null if no failure counts
   * @param lastDetail cause of that failure; null if there is none or it is unknown
   * @param expires when its failures expire; null if only cleanup resets them
   * @param detail the node's reason for the current state; may be null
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
   * An address.
   *
   * @param type its type in the spec, such as {@code elastic-ip}
   * @param ip the IP address, without a prefix length; null for a route to a network, and for a
   *     public IP that the cloud has never shown
   * @param destination the destination of a route; null for other types
   * @param description for example {@code elastic-ip 203.0.113.10}
   * @param node the node it points to; null if none of this cluster
   * @param place its location, for display
   * @param known false if the location could not be read
   * @param url where the lab serves it; null outside the lab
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
   * A constraint that is not in the spec: a manual move or ban, or the mark of a failure.
   *
   * @param until when it expires; null if never
   * @param undo the command that removes it
   */
  public record ConstraintView(
      String group, String node, Kind kind, @Nullable Instant until, String undo) {}

  /**
   * Builds the view.
   *
   * @param readings of each node, by name
   * @param addressLocations the addresses; empty: the cloud was not asked
   * @param urls where addresses are served, by name; empty outside of the lab
   * @param now the controller's clock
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
