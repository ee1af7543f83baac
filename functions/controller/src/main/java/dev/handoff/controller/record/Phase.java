package dev.handoff.controller.record;

import dev.handoff.events.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far the handover of a group is. A new handover may begin in every phase.
 *
 * <pre>
 *   new epoch ──► Releasing ◄──► Moving ──► Starting ──► Settled ──► PartiallyActive
 *                     │             ▲           │           │              │
 *                     ▼             └───────────┴───────────┴──────────────┘
 *           Stopped or Waiting      an address is found elsewhere
 * </pre>
 *
 * <p>If the owner has nothing to stop but an address on its interface, a move begins in Moving
 * under the old epoch. Its new epoch begins when the addresses have arrived.
 */
public sealed interface Phase {

  /**
   * No node is to run the group.
   *
   * @param reasons why, one line for each node
   */
  record Stopped(List<String> reasons) implements Phase {
    public Stopped {
      reasons = List.copyOf(reasons);
    }
  }

  /** The other holders are ordered to stop. After the deadline they count as unable to. */
  record Releasing(Handover handover, Instant deadline) implements Phase {}

  /**
   * The group is stopped, and waits until one that it is ordered after runs. Releasing follows, and
   * ends at once unless a holder has appeared.
   */
  record Waiting(Handover handover, String first) implements Phase {}

  /**
   * The addresses move. The phase ends when the cloud shows all of them at the owner, and no other
   * node holds the group.
   *
   * @param refusal the cloud's objection, once it has been alerted; otherwise null
   * @param overlap whether the owner runs the services meanwhile
   * @param moved when the cloud showed them there, if the start still waits for another holder
   * @param retryAt when the calls may be repeated; null: none has been made in this phase
   * @param accepted whether the cloud has accepted all calls of the last attempt
   */
  record Moving(
      Handover handover,
      @Nullable String refusal,
      boolean overlap,
      @Nullable Instant moved,
      @Nullable Instant retryAt,
      boolean accepted)
      implements Phase {

    /** Returns the phase in which no call has been made yet, and the addresses have not arrived. */
    public static Moving beforeFirstCall(
        Handover handover, @Nullable String refusal, boolean overlap) {
      return new Moving(handover, refusal, overlap, null, null, false);
    }

    /** Returns a copy whose calls may be repeated from this time on. */
    public Moving withRetryAt(Instant time) {
      return new Moving(handover, refusal, overlap, moved, time, false);
    }

    /** Returns a copy whose calls the cloud has accepted. They may take until this time. */
    public Moving withCallsAcceptedUntil(Instant time) {
      return new Moving(handover, refusal, overlap, moved, time, true);
    }
  }

  /** The owner is ordered to start. The phase ends with its report, or at the deadline. */
  record Starting(Handover handover, Instant moved, Instant deadline) implements Phase {}

  /** The owner serves. */
  record Settled() implements Phase {}

  /**
   * The owner runs a part of the group: no node may run all of it, or the spec stops the rest.
   *
   * @param reasons why, one line for each node
   */
  record PartiallyActive(List<String> reasons) implements Phase {
    public PartiallyActive {
      reasons = List.copyOf(reasons);
    }
  }

  /**
   * What the journal reports about a handover.
   *
   * @param from the node that the group leaves; null: none
   * @param begun when the handover was committed
   * @param detect how long the failure had lasted by then, as far as that is known
   * @param addressesTo the next owner, while the addresses go ahead to it; null: the owner gets
   *     them
   * @param arrived when the cloud showed the addresses at the owner, if they went ahead of it
   * @param due when a switchover has failed unless its addresses have arrived; null: the handover
   *     is no switchover, and never gives up
   */
  record Handover(
      @Nullable String from,
      Cause cause,
      Instant begun,
      Duration detect,
      @Nullable String addressesTo,
      @Nullable Instant arrived,
      @Nullable Instant due) {

    /** Returns a new handover, whose addresses have yet to move to the owner. */
    public static Handover start(
        @Nullable String from, Cause cause, Instant begun, Duration detect) {
      return new Handover(from, cause, begun, detect, null, null, null);
    }

    /** Returns a copy whose addresses go ahead to this node. */
    public Handover withAddressesTo(String node) {
      return new Handover(from, cause, begun, detect, node, null, due);
    }

    /** Returns a copy whose addresses have reached the owner. */
    public Handover withArrival(Instant time) {
      return new Handover(from, cause, begun, detect, null, time, null);
    }

    /**
     * Returns a switchover whose addresses have to arrive by this time. A node that shuts down
     * cannot take them back, so its moves get no such time.
     */
    public Handover withDeadline(Instant time) {
      return cause instanceof Cause.NodeShutDown
          ? this
          : new Handover(from, cause, begun, detect, addressesTo, arrived, time);
    }
  }

  /** Whether the owner's order in this phase is to run the group. */
  default boolean ordersStart() {
    return switch (this) {
      case Stopped _, Releasing _, Waiting _ -> false;
      case Moving moving -> moving.overlap();
      case Starting _, Settled _, PartiallyActive _ -> true;
    };
  }

  /** Returns the handover in progress, or null. */
  default @Nullable Handover handoverUnderWay() {
    return switch (this) {
      case Stopped _, Settled _, PartiallyActive _ -> null;
      case Releasing r -> r.handover();
      case Waiting w -> w.handover();
      case Moving m -> m.handover();
      case Starting s -> s.handover();
    };
  }
}
