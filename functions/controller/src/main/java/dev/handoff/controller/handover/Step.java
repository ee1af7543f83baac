package dev.handoff.controller.handover;

import dev.handoff.controller.record.Assignment;
import dev.handoff.events.ClusterEvent;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The action of one evaluation on one group. */
public sealed interface Step {

  /** Returns the assignment to commit. */
  Assignment next();

  /** Returns the events for the journal, in order. */
  default List<ClusterEvent> events() {
    return List.of();
  }

  /** Returns this step with earlier events. A step that would wait is decided again at once. */
  default Step withEarlierEvents(List<ClusterEvent> earlier) {
    List<ClusterEvent> all = Stream.concat(earlier.stream(), events().stream()).toList();
    return this instanceof Move ? new Move(next(), all) : new Advance(next(), all);
  }

  /** Whether another round of the same evaluation can go on at once. */
  default boolean makesProgress() {
    return switch (this) {
      case Advance _, DryRun _, Move _, FallBack _, PowerOff _, GiveUp _ -> true;
      case NoChange _, AwaitListing _, WaitForNode _, RequeueAfter _, Hold _ -> false;
    };
  }

  /** There is nothing to do. */
  record NoChange(Assignment next) implements Step {}

  /** A node has to act first. Its urgent beat triggers the next evaluation. */
  record WaitForNode(Assignment next) implements Step {}

  /** The pools have to be listed first. The evaluation does that, and decides again. */
  record AwaitListing(Assignment next) implements Step {}

  /** The evaluation must check again after a delay, because no event will trigger another. */
  record RequeueAfter(Assignment next, Duration recheckDelay) implements Step {}

  /** Nothing may be done, and the events report why. */
  record Hold(Assignment next, List<ClusterEvent> events) implements Step {}

  /** A phase ends or a handover begins. The next step follows at once. */
  record Advance(Assignment next, List<ClusterEvent> events) implements Step {
    /** Returns the step that stores the next assignment and journals these events. */
    public static Advance to(Assignment next, ClusterEvent... events) {
      return new Advance(next, List.of(events));
    }
  }

  /** This evaluation asks the cloud whether it would move the addresses to a node. */
  record DryRun(Assignment next, String node) implements Step {}

  /** This evaluation moves the addresses to the owner. */
  record Move(Assignment next, List<ClusterEvent> events) implements Step {}

  /** This evaluation points the group's routes to their NAT gateways. */
  record FallBack(Assignment next) implements Step {}

  /** This evaluation powers a holder off. */
  record PowerOff(Assignment next, String node) implements Step {}

  /** The node failed to start the group, and is banned from it. */
  record GiveUp(Assignment next, String node, List<ClusterEvent> events) implements Step {}
}
