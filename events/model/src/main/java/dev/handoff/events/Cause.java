package dev.handoff.events;

import dev.handoff.events.json.Extensible;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Why a group changes its owner. */
@Extensible
public sealed interface Cause {

  /** The group had no owner. */
  record FirstStart() implements Cause {}

  record NodeUnreachable(String node) implements Cause {}

  /** The owner's beats arrive, but it gets no replies in time, so self-fencing has stopped it. */
  record NodeSelfFenced(String node) implements Cause {}

  record NodeShutDown(String node) implements Cause {}

  record NodeRebooted(String node) implements Cause {}

  record NodeStandby(String node) implements Cause {}

  /** The cloud will take the owner away, so the group leaves while the owner still works. */
  record NodeDraining(String node, Notice notice) implements Cause {}

  /** The owner's instance was terminated, and removed from its pool. */
  record NodeTerminated(String node) implements Cause {}

  /** A service reached its migration-threshold. */
  record ServiceFailed(String resource, String node, int failCount, int threshold)
      implements Cause {}

  record StartFailed(String node) implements Cause {}

  /** The cloud refused to move an address to the node that was to take the group. */
  record AddressRefused(String node) implements Cause {}

  /** The other nodes could not reach the group on its owner, which reported that it runs. */
  record OutsideCheckFailed(String node) implements Cause {}

  /** A spec has given the group an address that its owner does not have yet. */
  record NewAddress() implements Cause {}

  /** The owner is healthy again, so its routes come back from their NAT gateways. */
  record FallbackEnded() implements Cause {}

  /**
   * The addresses were to go to another node first. That move has ended, and the owner serves on.
   */
  record Cancelled(String to, String why) implements Cause {}

  /** The cloud has not completed a switchover to a node, so the group returns from there. */
  record MoveFailed(String to) implements Cause {}

  /**
   * The new owner of a switchover has failed its probation.
   *
   * @param why a phrase that names the node
   * @param returns whether the group goes back to the node that it came from
   */
  record TakeoverFailed(String node, String why, boolean returns) implements Cause {}

  /** A service failed, and its monitor's {@code on-fail} asks for more than a restart. */
  record OnFailAction(String resource, String node, Monitor.OnFail onFail) implements Cause {}

  /**
   * An operator's command made another node the best.
   *
   * @param command as it was typed
   * @param until when its effect expires; null: when it is cleared, or it has no lasting effect
   * @param undo the command that clears it; null: it has no lasting effect
   * @param requester null: not known
   */
  record Operator(
      String command, @Nullable Instant until, @Nullable String undo, @Nullable Requester requester)
      implements Cause {}

  /**
   * Scores changed so that another node is strictly better.
   *
   * @param fact the probe or constraint that decides, and what changed; null: not recorded
   * @param probe the probe that has failed on the former owner, or bans it; null: none
   */
  record BetterNode(String node, @Nullable String fact, @Nullable String probe) implements Cause {}

  /** The check that the group follows now passes on this node. */
  record NewPrimary(String node) implements Cause {}

  /** A node may run the group again, after none could. */
  record NodeEligible(String node) implements Cause {}

  /** No node is eligible. */
  record NoEligibleNode() implements Cause {}

  /** The operator wants the group stopped. */
  record TargetRoleStopped() implements Cause {}

  /** The operator wants everything stopped. */
  record StopAll() implements Cause {}

  /** The group was moved manually, and its node became the owner when maintenance ended. */
  record Adopted() implements Cause {}

  /** The cloud showed an address elsewhere. */
  record Drift() implements Cause {}

  /** A group that this one is ordered after restarts or moves, so this one restarts in place. */
  record OrderedAfter(String first) implements Cause {}

  /** A cause that only a later version knows. Its handover is finished as a failover. */
  record Unknown(String name) implements Cause {}

  /** Returns the substitute that {@link Extensible} asks for. */
  static Cause unknown(Map<String, String> members) {
    return new Unknown(members.getOrDefault("type", "unnamed"));
  }

  /** Whether the owner keeps running its services, and only addresses are brought to it. */
  default boolean movesOnlyAddresses() {
    return this instanceof Drift
        || this instanceof NewAddress
        || this instanceof FallbackEnded
        || this instanceof Cancelled;
  }

  /** Whether an operator, a notice or the scores ask for another owner, and nothing has failed. */
  default boolean isSwitchover() {
    return this instanceof Operator
        || this instanceof NodeStandby
        || this instanceof NodeDraining
        || (this instanceof BetterNode && !isFailure());
  }

  /** Whether a switchover has failed, and the group returns to its former owner. */
  default boolean isRollback() {
    return this instanceof MoveFailed || (this instanceof TakeoverFailed failed && failed.returns);
  }

  /** Whether the stop itself was requested, and is not a side effect. */
  default boolean isRequestedStop() {
    return this instanceof TargetRoleStopped
        || this instanceof StopAll
        || (this instanceof Operator operator && operator.undo() == null);
  }

  /** Whether the change was not requested: the controller reacts to a fault. */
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
