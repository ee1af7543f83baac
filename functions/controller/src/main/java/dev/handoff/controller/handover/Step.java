package dev.handoff.controller.handover;

import dev.handoff.controller.record.Assignment;
import dev.handoff.events.ClusterEvent;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The next action that an evaluation takes for one group, together with the assignment to commit
 * first.
 */
public sealed interface Step {

  /** Returns the assignment to commit. */
  Assignment next();

  /** Returns the events for the journal, in order. */
  default List<ClusterEvent> events() {
    return List.of();
  }

  /**
   * Returns a step with the given events placed before this step's own events. Any step other than
   * a {@link Move} becomes an {@link Advance}, so the evaluation decides again immediately.
   */
  default Step withEarlierEvents(List<ClusterEvent> earlier) {
    List<ClusterEvent> all = Stream.concat(earlier.stream(), events().stream()).toList();
    return this instanceof Move ? new Move(next(), all) : new Advance(next(), all);
  }

  /**
   * Returns whether this step makes progress, so that the evaluation can decide again without
   * waiting.
   */
  default boolean makesProgress() {
    return switch (this) {
      case Advance _, DryRun _, Move _, FallBack _, PowerOff _, GiveUp _ -> true;
      case NoChange _, AwaitListing _, WaitForNode _, RequeueAfter _, Hold _ -> false;
    };
  }

  /** The group needs no action in this round. */
  record NoChange(Assignment next) implements Step {}

  /**
   * The group waits for a node to act. That node's urgent heartbeat triggers the next evaluation.
   */
  record WaitForNode(Assignment next) implements Step {}

  /**
   * The group waits for the list of the pools' instances. The evaluation fetches the list and then
   * decides again.
   */
  record AwaitListing(Assignment next) implements Step {}

  /** The evaluation must check again after a delay, because no event will trigger another. */
  record RequeueAfter(Assignment next, Duration recheckDelay) implements Step {}

  /**
   * The group's move is blocked, for example because the cloud has refused it. The events report
   * the reason.
   */
  record Hold(Assignment next, List<ClusterEvent> events) implements Step {}

  /**
   * The group's state advances, for example because a phase ends or a handover starts. The next
   * step follows immediately.
   */
  record Advance(Assignment next, List<ClusterEvent> events) implements Step {
    /** Returns the step that stores the next assignment and journals these events. */
    public static Advance to(Assignment next, ClusterEvent... events) {
      return new Advance(next, List.of(events));
    }
  }

  /**
   * This evaluation makes a dry run, to check that the cloud would allow moving the group's
   * addresses to the node.
   */
  record DryRun(Assignment next, String node) implements Step {}

  /**
   * This evaluation moves the group's addresses to the owner, or to the next owner if the addresses
   * move first.
   */
  record Move(Assignment next, List<ClusterEvent> events) implements Step {}

  /** This evaluation points the group's routes to their NAT gateways. */
  record FallBack(Assignment next) implements Step {}

  /**
   * This evaluation fences a node that may still be running the group, by powering the node off.
   */
  record PowerOff(Assignment next, String node) implements Step {}

  /** The node failed to start the group, and is banned from it. */
  record GiveUp(Assignment next, String node, List<ClusterEvent> events) implements Step {}
}
