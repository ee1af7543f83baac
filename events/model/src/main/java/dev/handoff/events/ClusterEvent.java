package dev.handoff.events;

import dev.handoff.events.json.Extensible;
import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.SortedCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event in the journal of a cluster. */
@Extensible
public sealed interface ClusterEvent {

  /**
   * A spec was stored.
   *
   * @param by the caller, or null if the caller is unknown
   * @param created true if the spec created the cluster, and null otherwise
   */
  record SpecApplied(List<String> changes, @Nullable String by, @Nullable Boolean created)
      implements ClusterEvent {
    /**
     * The marker at the end of the list of changes when a spec is applied in two steps, and only
     * the first step is in effect.
     */
    public static final String FIRST_STEP = "step 1 of 2";

    /**
     * The marker at the end of the list of changes when the controller automatically applies the
     * second step of a two-step spec change.
     */
    public static final String SECOND_STEP = "step 2 of 2";

    public SpecApplied {
      changes = List.copyOf(changes);
    }

    public static SpecApplied ofClusterCreation(@Nullable String by) {
      return new SpecApplied(List.of("cluster created"), by, true);
    }
  }

  /**
   * The controller accepted an operator's command.
   *
   * @param by the caller, or null if the caller is unknown
   */
  record OperatorActed(OperatorCommand command, @Nullable String by) implements ClusterEvent {}

  /**
   * The cluster was deleted. This is its last journal entry, unless it is created again.
   *
   * @param addresses what happened to each address, by display name
   */
  record ClusterDestroyed(
      DeletionPolicy deletionPolicy, Map<String, String> addresses, @Nullable String by)
      implements ClusterEvent {
    public ClusterDestroyed {
      addresses = SortedCopy.of(addresses);
    }
  }

  /**
   * A node was seen for the first time, or again after it was unreachable, shut down or rebooted.
   */
  record NodeReturned(String node) implements ClusterEvent {}

  /**
   * A node's heartbeats have stopped, and the controller has confirmed that the node is
   * unreachable.
   */
  record NodeUnreachable(String node, Duration unreachableFor) implements ClusterEvent {}

  /**
   * A probe's value changed enough to alter the result of a condition in a location rule.
   *
   * @param before the value in the previous event for this probe and node, or null if there was no
   *     value
   * @param value the new value, or null if the node no longer reports a value
   */
  record ProbeChanged(String node, String probe, @Nullable String before, @Nullable String value)
      implements ClusterEvent {
    /** Describes the probe's new value, such as {@code gateway is 0 on lb1}. */
    public String describe() {
      return probe + " is " + (value == null ? "not defined" : value) + " on " + node;
    }
  }

  /**
   * The result of a group's {@code follows} check, which detects the elected primary, changed on a
   * node.
   */
  record PrimaryChanged(String group, String node, Probe.Primary.Result result)
      implements ClusterEvent {

    /** Describes the node's new role, such as {@code db2 is the primary of writer}. */
    public String describe() {
      return node + " is " + result.describe(group);
    }
  }

  /**
   * A pool member reached another stage of its lifecycle.
   *
   * @param detail the reason for {@code UNFIT} and {@code DRAINING}, the replaced member for {@code
   *     REPLACES}, and null for other changes
   */
  record MemberChanged(String pool, String node, Change change, @Nullable String detail)
      implements ClusterEvent {
    /** The kind of lifecycle change of a pool member. */
    public enum Change {
      ADDED,
      READY,
      UNFIT,
      DRAINING,
      REMOVED,
      REPLACES
    }

    /** Describes the member's change in one line. */
    public String describe() {
      return switch (change) {
        case ADDED -> node + " has joined pool " + pool;
        case READY -> node + " is ready to take over";
        case UNFIT -> node + " of pool " + pool + " cannot take over: " + detail;
        case DRAINING -> detail + ", so its groups move if another node can take them";
        case REMOVED -> node + " was terminated, and has left pool " + pool;
        case REPLACES -> node + " has replaced " + detail + " in pool " + pool;
      };
    }
  }

  /**
   * The controller has fenced a node by powering it off.
   *
   * @param instance the id of the node's instance, or null if the spec gives none
   * @param group the group that the node had to release
   * @param reason why the node was powered off, as a clause such as "it could not stop web"
   * @param terminated whether the node was a pool's member, which is terminated instead of stopped
   * @param unconfirmed whether the group stopped waiting before the cloud reported the instance as
   *     off, so that a call may or may not have been made, and have taken effect
   */
  record NodePoweredOff(
      String node,
      @Nullable String instance,
      String group,
      String reason,
      @OmittedIfFalse boolean terminated,
      @OmittedIfFalse boolean unconfirmed)
      implements ClusterEvent {

    /** Describes what Handoff did, why, and how the cluster gets the node back. */
    public String describe() {
      return describeAction() + ", because " + reason + "; " + describeRemedy();
    }

    /** Describes what Handoff did, without the reason. */
    public String describeAction() {
      if (unconfirmed) {
        return "Handoff decided to "
            + (terminated ? "terminate " + node : "power " + node + " off");
      }
      return terminated ? "Handoff terminated " + node : "Handoff powered " + node + " off";
    }

    /** Describes how the cluster gets the node back, as a clause. */
    public String describeRemedy() {
      if (terminated) {
        return "its pool launches a new instance";
      }
      String start =
          switch (instance) {
            case String id when id.startsWith("i-") ->
                ": aws ec2 start-instances --instance-ids " + id;
            case String id when id.startsWith("ocid1.") ->
                ": oci compute instance action --action START --instance-id " + id;
            case null, default -> "";
          };
      return (unconfirmed ? "if it is off, it stays off" : "it stays off")
          + " until you start it"
          + start;
    }
  }

  /** A node reported that it is shutting down. */
  record NodeShutDown(String node) implements ClusterEvent {}

  /**
   * A service failed.
   *
   * @param failCount the service's current fail-count on the node
   * @param threshold the fail-count at which the group leaves the node, or zero if it never leaves
   * @param onFail the {@code on-fail} action that this failure triggered, or null if it triggered
   *     at most a restart
   */
  record ResourceFailed(
      String resource,
      String node,
      int failCount,
      int threshold,
      @Nullable String detail,
      Monitor.@Nullable OnFail onFail)
      implements ClusterEvent {}

  /**
   * A failed service is running again on the same node, and no manual action is needed.
   *
   * @param failCount the service's current fail-count on the node
   * @param threshold the fail-count at which the group leaves the node, or zero if it never leaves
   * @param lasted the downtime: the time that the node took to detect the failure, plus the time
   *     from when the controller saw the failure until it saw the recovery
   */
  record ResourceRecovered(
      String resource, String node, int failCount, int threshold, Duration lasted)
      implements ClusterEvent {}

  /**
   * A node has sent SIGKILL to a service that did not stop in time.
   *
   * @param resource the name of the service, or {@link KillReport#REMOVED_SERVICE} if the spec does
   *     not have it
   * @param reason a description of the time limit that was exceeded, with its spec key and value
   * @param repeated whether the service was already killed on the same node within the last {@link
   *     Incident#RECURRENCE_WINDOW}
   */
  record ResourceKilled(String resource, String node, String reason, boolean repeated)
      implements ClusterEvent {
    /** Describes the kill in one line. */
    public String describe() {
      return resource + " was killed on " + node + ": " + reason;
    }
  }

  /**
   * A manual move or ban expires soon.
   *
   * @param ban true for a ban, which keeps the group off the node, and false for a move, which pins
   *     the group to the node
   * @param until the expiry time
   * @param goesTo the node to which the group will move after the expiry, or null if the group will
   *     stay
   */
  record ConstraintExpiring(
      String group, String node, boolean ban, Instant until, @Nullable String goesTo)
      implements ClusterEvent {}

  /**
   * The group's owner is failing, so the controller has lifted a node's past failures in order to
   * try that node again. A {@link HandoverBegun} follows.
   *
   * @param attempt the number of this attempt within the group's outage, from 1
   * @param reason how the owner is failing, as a phrase that names it
   */
  record RetryBegun(String group, String node, int attempt, String reason) implements ClusterEvent {
    /** Describes the attempt in one line. */
    public String describe() {
      return "%s is tried again on %s despite an earlier failure (attempt %d), because %s"
          .formatted(group, node, attempt, reason);
    }
  }

  /**
   * The controller has decided to change a group's owner. This event is committed before the first
   * call to the cloud.
   */
  record HandoverBegun(
      String group, @Nullable String from, @Nullable String to, long epoch, Cause cause)
      implements ClusterEvent {}

  /**
   * A handover is complete: the new owner serves, and the cloud shows every address there.
   *
   * @param addresses the display names of the addresses that moved
   * @param detect the time from the failure to the decision, as far as it can be known
   * @param move the time from the decision until the cloud showed every address at the new owner
   * @param serve the time from the decision until the new owner's services ran
   * @param downSince the start of the unplanned outage that the handover has ended, or null if
   *     there was none; see {@link OutageEnded}
   */
  record OwnerChanged(
      String group,
      @Nullable String from,
      String to,
      long epoch,
      Cause cause,
      List<String> addresses,
      Duration detect,
      Duration move,
      Duration serve,
      @Nullable Instant downSince)
      implements ClusterEvent {
    public OwnerChanged {
      addresses = List.copyOf(addresses);
    }
  }

  /**
   * An outage of a group has ended. The outages and unknown times of one group never overlap.
   *
   * @param since the time of the fault, as far as it can be known
   * @param cause the fault or the request that began the outage, or null if only the reason is
   *     known
   * @param reason the group's state when the controller first saw the outage
   * @param planned whether the outage was requested, and nothing failed during it
   */
  record OutageEnded(
      String group,
      Instant since,
      Instant until,
      @Nullable Cause cause,
      String reason,
      boolean planned)
      implements ClusterEvent {

    public Duration lasted() {
      return Duration.between(since, until);
    }

    /** Describes the cause, or gives the reason if the cause is not known. */
    public String describeCause() {
      return cause == null ? reason : cause.describe();
    }
  }

  /**
   * A time has ended in which the controller could not tell whether a group was served.
   *
   * @param group the group, or null if this applies to all groups
   */
  record UnknownTimeEnded(@Nullable String group, Instant since, Instant until, Why why)
      implements ClusterEvent {

    /** The reason why the controller could not tell. */
    public enum Why {
      MAINTENANCE,
      UNMANAGED,
      NEVER_PASSED,
      ADDRESS_UNREADABLE,
      NO_HEARTBEATS,
      NO_EVALUATIONS;

      public String describe() {
        return switch (this) {
          case MAINTENANCE -> "maintenance mode";
          case UNMANAGED -> "the spec has managed: false";
          case NEVER_PASSED -> "a new service or monitor had never passed";
          case ADDRESS_UNREADABLE -> "the cloud did not show where an address points";
          case NO_HEARTBEATS -> "no heartbeats reached the controller";
          case NO_EVALUATIONS -> "the controller did not run";
        };
      }
    }

    public Duration lasted() {
      return Duration.between(since, until);
    }
  }

  /** A group is stopped, because no node may run it or because the operator has stopped it. */
  record GroupStopped(String group, long epoch, Cause cause, List<String> reasons)
      implements ClusterEvent {
    public GroupStopped {
      reasons = List.copyOf(reasons);
    }
  }

  /**
   * Only part of a group is running, because no node may run all of its resources, or because the
   * operator has stopped some of them.
   *
   * @param running the resources that run on the node, including addresses that point to the node
   * @param stopped the resources that do not run anywhere
   * @param blocked the services with {@code runs: everywhere} for which no node is eligible, but
   *     which are left running
   * @param onlyOptional whether only optional services are missing, although the spec starts them
   */
  record GroupPartiallyActive(
      String group,
      String node,
      long epoch,
      List<String> running,
      List<String> stopped,
      List<String> blocked,
      Cause cause,
      List<String> reasons,
      @OmittedIfFalse boolean onlyOptional)
      implements ClusterEvent {
    public GroupPartiallyActive {
      running = List.copyOf(running);
      stopped = List.copyOf(stopped);
      blocked = List.copyOf(blocked);
      reasons = List.copyOf(reasons);
    }

    /** Describes which resources run and which do not, such as {@code eip on a, httpd stopped}. */
    public String describeResources() {
      return String.join(", ", running) + " on " + node + ", " + describeUnplaced(stopped, blocked);
    }

    /**
     * Describes the resources that could not be placed on a node, such as {@code httpd stopped}.
     */
    public static String describeUnplaced(List<String> stopped, List<String> blocked) {
      List<String> parts = new ArrayList<>();
      if (!stopped.isEmpty()) {
        parts.add(String.join(", ", stopped) + " stopped");
      }
      if (!blocked.isEmpty()) {
        parts.add(String.join(", ", blocked) + " blocked but left running");
      }
      return String.join(", ", parts);
    }
  }

  /**
   * A node failed to start a group. The group is banned from that node until the failure is cleared
   * or expires.
   */
  record StartFailed(String group, String node, long epoch, String detail)
      implements ClusterEvent {}

  /**
   * The cloud refused to move an address, or did not answer. The controller will retry the move.
   *
   * @param to the target node, or null if the address was being released or pointed at its fallback
   *     NAT gateway
   */
  record AddressMoveRefused(String group, String address, @Nullable String to, String detail)
      implements ClusterEvent {}

  /** An address no longer points to its group's owner, and the controller is moving it back. */
  record DriftFound(String group, String address, @Nullable String foundAt)
      implements ClusterEvent {}

  /**
   * The controller is pointing a group's routes at their fallback NAT gateways, because no node is
   * eligible for them. This event is committed before the first call to the cloud, and again if one
   * of the routes is later found pointing elsewhere.
   *
   * @param gateways the NAT gateway of each route, keyed by the route's destination
   */
  record FallbackBegun(String group, Map<String, String> gateways, String reason)
      implements ClusterEvent {
    public FallbackBegun {
      gateways = SortedCopy.of(gateways);
    }
  }

  /**
   * A group's routes stop using their fallback NAT gateways.
   *
   * @param to the node that takes over the routes, or null if the spec no longer defines a fallback
   *     for them
   */
  record FallbackEnded(String group, @Nullable String to) implements ClusterEvent {}

  /**
   * The controller has put a group on hold, which suspends its moves. If the group is null, the
   * hold applies to the whole cluster.
   */
  record Held(@Nullable String group, Hold hold) implements ClusterEvent {}

  /** A hold has ended, so the controller may move the affected groups again. */
  record HoldEnded(@Nullable String group, Hold hold) implements ClusterEvent {}

  /** A warning's condition has lasted long enough to send an alert or a reminder. */
  record WarningRaised(Warning warning, Duration lasted) implements ClusterEvent {}

  /**
   * A warning has ended after its alert was sent.
   *
   * @param recoveredAt the time at which the recovery started. It is null unless a critical alert
   *     was kept open to confirm that the recovery was stable
   * @param closedBecause the reason why a critical alert is closed without a recovery, such as "the
   *     spec stops the group", or null if the problem is resolved
   * @param downtime the outages that ended while a {@code group-down} page was open, or null if
   *     there were none
   */
  record WarningCleared(
      Warning warning,
      @Nullable Instant recoveredAt,
      @Nullable String closedBecause,
      @Nullable Downtime downtime)
      implements ClusterEvent {}

  /**
   * An event that a later version of Handoff stored, and that this version cannot read.
   *
   * @param name the event's type, as the later version stored it
   */
  record UnknownEvent(String name, @Nullable String group, @Nullable String node)
      implements ClusterEvent {
    /** Returns a generic description that gives only the event's type. */
    public String describe() {
      return "a later version recorded the event " + name;
    }
  }

  /**
   * Returns the placeholder for an event that this version does not know, as {@link Extensible}
   * requires.
   */
  static ClusterEvent unknown(Map<String, String> members) {
    return new UnknownEvent(
        members.getOrDefault("type", "unnamed"), members.get("group"), members.get("node"));
  }
}
