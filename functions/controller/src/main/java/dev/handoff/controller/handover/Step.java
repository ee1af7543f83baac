package dev.handoff.controller.handover;

import dev.handoff.controller.record.Assignment;
import dev.handoff.events.ClusterEvent;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one evaluation does about one group. */
public sealed interface Step {

  /** The assignment as it is to be committed. */
  Assignment next();

  /** What the journal is told, in order. */
  default List<ClusterEvent> events() {
    return List.of();
  }

  /** Nothing to do. */
  record NoChange(Assignment next) implements Step {}

  /** A node has to do its part first; its urgent beat will bring the next evaluation. */
  record WaitForNode(Assignment next) implements Step {}

  /**
   * Time has to pass first, and no event will tell when it has.
   *
   * @param lookAgain after this time
   */
  record RequeueAfter(Assignment next, Duration lookAgain) implements Step {}

  /** Nothing may be done, and people know why. */
  record Hold(Assignment next, List<ClusterEvent> events) implements Step {
    public Hold {
      events = List.copyOf(events);
    }
  }

  /** A phase is over, or a new handover begins. */
  record Advance(Assignment next, List<ClusterEvent> events) implements Step {
    public Advance {
      events = List.copyOf(events);
    }

    Advance(Assignment next, ClusterEvent... events) {
      this(next, List.of(events));
    }
  }

  /** The addresses are to be moved to the owner, now, by this evaluation. */
  record Move(Assignment next, List<ClusterEvent> events) implements Step {
    public Move {
      events = List.copyOf(events);
    }
  }

  /** A node is to be powered off before its group is taken, now, by this evaluation. */
  record PowerOff(Assignment next, String node) implements Step {}

  /**
   * The node did not manage to start the group, and may not have it again before cleanup.
   *
   * @param node which node
   */
  record GiveUp(Assignment next, String node, List<ClusterEvent> events) implements Step {
    public GiveUp {
      events = List.copyOf(events);
    }
  }

  /** When the evaluation should look at the group again by itself; null: an event will come. */
  default @Nullable Duration again() {
    return this instanceof RequeueAfter await ? await.lookAgain() : null;
  }
}
