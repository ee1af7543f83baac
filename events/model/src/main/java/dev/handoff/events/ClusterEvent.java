package dev.handoff.events;

import dev.handoff.events.json.Extensible;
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
   * @param by the caller, if known
   * @param created true if this created the cluster; otherwise null
   */
  record SpecApplied(List<String> changes, @Nullable String by, @Nullable Boolean created)
      implements ClusterEvent {
    /** Ends the changes of a spec of which only the first step is in force. */
    public static final String FIRST_STEP = "step 1 of 2";

    /** Ends the changes of the second step, which the controller takes by itself. */
    public static final String SECOND_STEP = "step 2 of 2";

    public SpecApplied {
      changes = List.copyOf(changes);
    }

    public static SpecApplied ofClusterCreation(@Nullable String by) {
      return new SpecApplied(List.of("cluster created"), by, true);
    }
  }

  /**
   * An operator's command was granted.
   *
   * @param by the caller, if known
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

  /** A node's beats stopped and the controller has confirmed it. */
  record NodeUnreachable(String node, Duration unreachableFor) implements ClusterEvent {}

  /**
   * A probe's value changed so that a test in a location rule has another result.
   *
   * @param before the value of the previous such entry; null: none
   * @param value null: the node no longer reports one
   */
  record ProbeChanged(String node, String probe, @Nullable String before, @Nullable String value)
      implements ClusterEvent {
    /** Returns the new fact, such as {@code gateway is 0 on lb1}. */
    public String describe() {
      return probe + " is " + (value == null ? "not defined" : value) + " on " + node;
    }
  }

  /** The check that a group follows has another result on a node. */
  record PrimaryChanged(String group, String node, Probe.Primary.Result result)
      implements ClusterEvent {

    /** Returns the new fact, such as {@code db2 is the primary of writer}. */
    public String describe() {
      return node + " is " + result.describe(group);
    }
  }

  /**
   * A step in the life of a pool's member.
   *
   * @param detail the reason of {@code UNFIT} and {@code DRAINING}, and the predecessor of {@code
   *     REPLACES}; otherwise null
   */
  record MemberChanged(String pool, String node, Change change, @Nullable String detail)
      implements ClusterEvent {
    /** What has happened to the member. */
    public enum Change {
      ADDED,
      READY,
      UNFIT,
      DRAINING,
      REMOVED,
      REPLACES
    }

    /** Describes the step in one line. */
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

  /** A node said that it shuts down. */
  record NodeShutDown(String node) implements ClusterEvent {}

  /**
   * A service failed.
   *
   * @param failCount on that node, as it counts now
   * @param threshold at which its group leaves the node; zero: never
   * @param onFail what the failure has just asked for beyond a restart; null: nothing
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
   * A failed service runs again on the same node, and no manual action is needed.
   *
   * @param failCount on that node, as it counts now
   * @param threshold at which its group leaves the node; zero: never
   * @param lasted from when an evaluation saw the failure until one saw it run; zero: one saw both
   */
  record ResourceRecovered(
      String resource, String node, int failCount, int threshold, Duration lasted)
      implements ClusterEvent {}

  /**
   * A node has sent SIGKILL to a service that did not stop in time.
   *
   * @param reason names the limit that was reached, with its key and value
   * @param repeated whether the service was killed there less than {@link
   *     Incident#RECURRENCE_WINDOW} before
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
   * @param ban whether it keeps the group away from the node; else it is a move that holds it there
   * @param until when it ends
   * @param goesTo where the group then goes; null: it stays where it is
   */
  record ConstraintExpiring(
      String group, String node, boolean ban, Instant until, @Nullable String goesTo)
      implements ClusterEvent {}

  /** A handover was decided; committed before the first call to the cloud. */
  record HandoverBegun(
      String group, @Nullable String from, @Nullable String to, long epoch, Cause cause)
      implements ClusterEvent {}

  /**
   * A handover is complete: the new owner serves, and the cloud shows every address there.
   *
   * @param addresses the display names of the addresses that moved
   * @param detect from the failure to the decision, as far as it can be known
   * @param move from the decision until the cloud showed every address at the new owner
   * @param serve from the decision until the new owner's services ran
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
      Duration serve)
      implements ClusterEvent {
    public OwnerChanged {
      addresses = List.copyOf(addresses);
    }
  }

  /** A group is stopped, because no node may run it or because the operator wants it so. */
  record GroupStopped(String group, long epoch, Cause cause, List<String> reasons)
      implements ClusterEvent {
    public GroupStopped {
      reasons = List.copyOf(reasons);
    }
  }

  /**
   * A group runs in part: no node may run all of it, or the operator wants some of it stopped.
   *
   * @param running the resources that run on that node, including addresses that point to it
   * @param stopped resources that do not run anywhere
   * @param blocked services with {@code runs: everywhere}: no node qualifies for them, but they are
   *     not stopped
   */
  record GroupPartiallyActive(
      String group,
      String node,
      long epoch,
      List<String> running,
      List<String> stopped,
      List<String> blocked,
      Cause cause,
      List<String> reasons)
      implements ClusterEvent {
    public GroupPartiallyActive {
      running = List.copyOf(running);
      stopped = List.copyOf(stopped);
      blocked = List.copyOf(blocked);
      reasons = List.copyOf(reasons);
    }

    /** Returns what runs and what does not, such as {@code eip on a, httpd stopped}. */
    public String describeResources() {
      return String.join(", ", running) + " on " + node + ", " + describeUnplaced(stopped, blocked);
    }

    /** Describes the resources that placement has left out. */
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

  /** A node failed to start a group. It is banned from it until the failure is forgiven. */
  record StartFailed(String group, String node, long epoch, String detail)
      implements ClusterEvent {}

  /**
   * The cloud refused to move an address, or did not answer. It is tried again.
   *
   * @param to the node; null: the address was to be released, or to go to its NAT gateway
   */
  record AddressMoveRefused(String group, String address, @Nullable String to, String detail)
      implements ClusterEvent {}

  /** An address was found away from its group's owner and is being brought back. */
  record DriftFound(String group, String address, @Nullable String foundAt)
      implements ClusterEvent {}

  /**
   * No node may have a group's routes, so they go to their NAT gateways. It is committed before the
   * first call, and again if such a route is found elsewhere.
   *
   * @param gateways by the destination of the route
   */
  record FallbackBegun(String group, Map<String, String> gateways, String reason)
      implements ClusterEvent {
    public FallbackBegun {
      gateways = SortedCopy.of(gateways);
    }
  }

  /**
   * A group's routes leave their NAT gateways.
   *
   * @param to the node that gets them; null: the spec no longer has a fallback for them
   */
  record FallbackEnded(String group, @Nullable String to) implements ClusterEvent {}

  /** The controller decided not to act for now. */
  record Held(@Nullable String group, Hold hold) implements ClusterEvent {}

  /** A hold has ended. */
  record HoldEnded(@Nullable String group, Hold hold) implements ClusterEvent {}

  /** A condition has lasted long enough for an alert, or for a reminder. */
  record WarningRaised(Warning warning, Duration lasted) implements ClusterEvent {}

  /**
   * A condition that was alerted has ended.
   *
   * @param recoveredAt when the recovery began, if the all-clear of a page has waited for it to
   *     last
   * @param closedBecause why a page ends without a recovery, such as "the spec stops the group";
   *     null if the problem is over
   */
  record WarningCleared(
      Warning warning, @Nullable Instant recoveredAt, @Nullable String closedBecause)
      implements ClusterEvent {}

  /**
   * An event that only a later version can read.
   *
   * @param name its kind, as that version has stored it
   */
  record UnknownEvent(String name, @Nullable String group, @Nullable String node)
      implements ClusterEvent {
    /** Describes the event in generic words. */
    public String describe() {
      return "a later version recorded the event " + name;
    }
  }

  /** Returns the substitute that {@link Extensible} asks for. */
  static ClusterEvent unknown(Map<String, String> members) {
    return new UnknownEvent(
        members.getOrDefault("type", "unnamed"), members.get("group"), members.get("node"));
  }
}
