package dev.handoff.events;

import dev.handoff.events.json.Extensible;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The reason why a group changes its owner. */
@Extensible
public sealed interface Cause {

  /** The group is new, and has not had an owner yet. */
  record FirstStart() implements Cause {}

  record NodeUnreachable(String node) implements Cause {}

  /**
   * The owner has stopped the group by self-fencing, but does not count as unreachable. Either it
   * has regained its contact with the store, or its heartbeats arrive there but get no timely
   * replies.
   */
  record NodeSelfFenced(String node) implements Cause {}

  record NodeShutDown(String node) implements Cause {}

  record NodeRebooted(String node) implements Cause {}

  record NodeStandby(String node) implements Cause {}

  /**
   * The cloud has announced that it will take the owner out of service, so the group moves while
   * the owner still works.
   */
  record NodeDraining(String node, Notice notice) implements Cause {}

  /** The owner's instance was terminated, and removed from its pool. */
  record NodeTerminated(String node) implements Cause {}

  /** A service reached its migration-threshold. */
  record ServiceFailed(String resource, String node, int failCount, int threshold)
      implements Cause {}

  record StartFailed(String node) implements Cause {}

  /** The cloud refused to move an address to the node that was to take the group. */
  record AddressRefused(String node) implements Cause {}

  /**
   * The other nodes could not reach the group on its owner, although the owner reported the group
   * as running.
   */
  record OutsideCheckFailed(String node) implements Cause {}

  /**
   * A spec change has added an address to the group, and the address is not assigned to the owner
   * yet.
   */
  record NewAddress() implements Cause {}

  /**
   * The owner is healthy again, so the group's routes return to it from their fallback NAT
   * gateways.
   */
  record FallbackEnded() implements Cause {}

  /**
   * A move was cancelled, so the current owner keeps serving. This applies only to moves that
   * reassign the addresses first, and stop the services afterwards.
   *
   * @param to the node to which the group was moving
   * @param why the reason for the cancellation
   */
  record Cancelled(String to, String why) implements Cause {}

  /**
   * The cloud did not complete a switchover to the node {@code to}, so the group returns to its
   * previous owner.
   */
  record MoveFailed(String to) implements Cause {}

  /**
   * The new owner failed during its probation, which is the first seconds after a switchover.
   *
   * @param why a description of the failure that includes the node's name
   * @param returns whether the group returns to its previous owner
   */
  record TakeoverFailed(String node, String why, boolean returns) implements Cause {}

  /**
   * A service failed, and its monitor's {@code on-fail} setting specifies an action other than a
   * restart.
   */
  record OnFailAction(String resource, String node, Monitor.OnFail onFail) implements Cause {}

  /**
   * An operator's command has changed the placement of the group.
   *
   * @param command the command as the operator typed it
   * @param until the time at which the command's effect expires, or null if the effect lasts until
   *     it is cleared or the command has no lasting effect
   * @param undo the command that clears the effect, or null if there is no lasting effect
   * @param requester the sender of the command, or null if the sender is unknown
   */
  record Operator(
      String command, @Nullable Instant until, @Nullable String undo, @Nullable Requester requester)
      implements Cause {}

  /**
   * The placement scores changed, and another node now scores strictly higher than the owner.
   *
   * @param fact a description of the deciding probe or constraint and of its change, or null if
   *     none was recorded
   * @param probe the probe that failed on the previous owner or bans that node, or null if there is
   *     no such probe
   */
  record BetterNode(String node, @Nullable String fact, @Nullable String probe) implements Cause {}

  /**
   * The group follows an elected primary, and its {@code follows} check now identifies this node as
   * the primary.
   */
  record NewPrimary(String node) implements Cause {}

  /** A node has become eligible to run the group, after a period in which no node was eligible. */
  record NodeEligible(String node) implements Cause {}

  /** The owner serves, and may try its optional services again. */
  record OptionalRetry() implements Cause {}

  /** No node is eligible to run the group. */
  record NoEligibleNode() implements Cause {}

  /** The operator has stopped the group with {@code target-role: stopped}. */
  record TargetRoleStopped() implements Cause {}

  /** The operator has stopped all groups with {@code stop-all-resources}. */
  record StopAll() implements Cause {}

  /** The group was moved manually, and its node became the owner when maintenance ended. */
  record Adopted() implements Cause {}

  /** The cloud reported that an address of the group no longer points to the owner. */
  record Drift() implements Cause {}

  /**
   * The group restarts on its current node, because an order constraint makes it depend on the
   * group {@code first}, which is restarting or moving.
   */
  record OrderedAfter(String first) implements Cause {}

  /**
   * A cause that a later version of Handoff stored, and that this version does not know. The
   * controller completes the handover as a failover.
   */
  record Unknown(String name) implements Cause {}

  /**
   * Returns the placeholder for a cause that this version does not know, as {@link Extensible}
   * requires.
   */
  static Cause unknown(Map<String, String> members) {
    return new Unknown(members.getOrDefault("type", "unnamed"));
  }

  /**
   * Returns whether the handover only assigns addresses to the current owner, whose services keep
   * running.
   */
  default boolean movesOnlyAddresses() {
    return this instanceof Drift
        || this instanceof NewAddress
        || this instanceof FallbackEnded
        || this instanceof Cancelled;
  }

  /**
   * Returns whether the move is planned: nothing has failed, but an operator, a cloud notice or the
   * placement scores call for another owner.
   */
  default boolean isSwitchover() {
    return this instanceof Operator
        || this instanceof NodeStandby
        || this instanceof NodeDraining
        || (this instanceof BetterNode && !isFailure());
  }

  /** Returns whether the group is returning to its previous owner after a failed switchover. */
  default boolean isRollback() {
    return this instanceof MoveFailed || (this instanceof TakeoverFailed failed && failed.returns);
  }

  /**
   * Returns whether the operator explicitly asked to stop the group, as opposed to a stop that is a
   * side effect, for example of a ban.
   */
  default boolean isRequestedStop() {
    return this instanceof TargetRoleStopped
        || this instanceof StopAll
        || (this instanceof Operator operator && operator.undo() == null);
  }

  /**
   * Returns whether the controller is reacting to a fault, as opposed to making a requested or
   * routine change.
   */
  default boolean isFailure() {
    return switch (this) {
      case NodeUnreachable _,
          NodeSelfFenced _,
          NodeShutDown _,
          NodeTerminated _,
          NodeRebooted _,
          ServiceFailed _,
          StartFailed _,
          AddressRefused _,
          MoveFailed _,
          TakeoverFailed _,
          OutsideCheckFailed _,
          OnFailAction _,
          NoEligibleNode _,
          NewPrimary _,
          Unknown _,
          Drift _ ->
          true;
      case BetterNode better -> better.probe != null;
      case FirstStart _,
          Adopted _,
          NewAddress _,
          FallbackEnded _,
          Cancelled _,
          OrderedAfter _,
          NodeStandby _,
          NodeDraining _,
          Operator _,
          NodeEligible _,
          OptionalRetry _,
          TargetRoleStopped _,
          StopAll _ ->
          false;
    };
  }

  /** Describes the cause, for example {@code httpd failed 2 of 2}. */
  default String describe() {
    return switch (this) {
      case Adopted c -> "adopted after maintenance";
      case FirstStart c -> "first start";
      case NodeUnreachable c -> c.node + " is unreachable";
      case NodeSelfFenced c -> c.node + " has fenced itself";
      case NodeShutDown c -> c.node + " shut down";
      case NodeRebooted c -> c.node + " rebooted";
      case NodeDraining c -> c.notice.describe(c.node);
      case NodeTerminated c -> c.node + " was terminated";
      case NodeStandby c -> c.node + " is on standby";
      case ServiceFailed c ->
          c.resource + " " + FailCounts.describeFailures(c.failCount, c.threshold);
      case OnFailAction c ->
          c.resource + " failed on " + c.node + ", on-fail " + Kebab.of(c.onFail);
      case StartFailed c -> "start failed on " + c.node;
      case Operator c ->
          c.requester != null && c.requester.drill()
              ? c.requester.describeDrill()
              : "operator: " + c.command;
      case BetterNode c -> c.fact == null ? c.node + " is better placed" : c.fact;
      case NewPrimary c -> c.node + " is the primary";
      case NodeEligible c -> c.node + " can run it again";
      case OptionalRetry c -> "its optional services may start";
      case NoEligibleNode c -> "no eligible node";
      case TargetRoleStopped c -> "target-role is stopped";
      case StopAll c -> "stop-all-resources is on";
      case OrderedAfter c -> "restart after " + c.first;
      case AddressRefused c -> "the cloud refused the move to " + c.node;
      case MoveFailed c -> "the cloud did not complete the move to " + c.to;
      case TakeoverFailed c -> c.why;
      case OutsideCheckFailed c -> "the outside-check failed on " + c.node;
      case NewAddress c -> "the spec changed";
      case FallbackEnded c -> "back from the NAT gateway";
      case Cancelled c -> "the move to " + c.to + " was cancelled: " + c.why;
      case Unknown c -> c.name + " (a cause of a later version)";
      case Drift c -> "address found elsewhere";
    };
  }
}
