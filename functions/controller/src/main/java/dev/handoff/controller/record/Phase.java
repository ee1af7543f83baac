package dev.handoff.controller.record;

import dev.handoff.events.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a group's handover. A new handover may start in any phase.
 *
 * <pre>
 *   new epoch ──► Releasing ◄──► Moving ──► Starting ──► Settled ──► PartiallyActive
 *                     │             ▲           │           │              │
 *                     ▼             └───────────┴───────────┴──────────────┘
 *           Stopped or Waiting      an address is found elsewhere
 * </pre>
 *
 * <p>If the owner has nothing to stop but an address on its interface, a move starts in Moving
 * under the old epoch. The new epoch then starts when the addresses have arrived.
 */
public sealed interface Phase {

  /**
   * The group is stopped, and has no owner.
   *
   * @param reasons the reasons why the group cannot run, one line for each node
   */
  record Stopped(List<String> reasons) implements Phase {
    public Stopped {
      reasons = List.copyOf(reasons);
    }
  }

  /**
   * The other nodes that may be running the group are ordered to stop it. A node that has not
   * stopped the group by the deadline counts as unable to stop it.
   */
  record Releasing(Handover handover, Instant deadline) implements Phase {}

  /**
   * The group is stopped, and an {@code order} constraint makes it wait until the group {@code
   * first} runs. The next phase is {@link Releasing}, which ends immediately unless another node
   * may be running the group by then.
   */
  record Waiting(Handover handover, String first) implements Phase {}

  /**
   * The addresses are being moved. The phase ends when the cloud reports that all of them point to
   * the owner, and no other node may still be running the group.
   *
   * @param refusal the cloud's error message once an alert has reported it, or otherwise null
   * @param overlap whether the owner runs the services while the addresses move
   * @param moved when the cloud confirmed the move, if the start is still waiting for another node
   *     to release the group; otherwise null
   * @param retryAt when the cloud calls may be repeated, or null if no call has been made in this
   *     phase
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

    /**
     * Returns the phase in which the addresses have not arrived, and no call has been accepted or
     * scheduled for a retry.
     */
    public static Moving awaitingCall(
        Handover handover, @Nullable String refusal, boolean overlap) {
      return new Moving(handover, refusal, overlap, null, null, false);
    }

    /** Returns a copy with a new deadline for the address move, if the handover has a deadline. */
    public Moving withDeadlineReset(Instant time) {
      return handover.due() == null
          ? this
          : new Moving(handover.withDeadline(time), refusal, overlap, moved, retryAt, accepted);
    }

    /**
     * Returns a copy in which the calls to move the addresses may be retried from the given time.
     */
    public Moving withRetryAt(Instant time) {
      return new Moving(handover, refusal, overlap, moved, time, false);
    }

    /**
     * Returns a copy that records that the cloud has accepted the calls to move the addresses. The
     * calls have until the given time to take effect before they are retried.
     */
    public Moving withCallsAcceptedUntil(Instant time) {
      return new Moving(handover, refusal, overlap, moved, time, true);
    }
  }

  /**
   * The owner is ordered to start the group. The phase ends when the owner reports the result, or
   * at the deadline.
   */
  record Starting(Handover handover, Instant moved, Instant deadline) implements Phase {}

  /** The handover is complete, and the owner runs the whole group. */
  record Settled() implements Phase {}

  /**
   * The owner runs a part of the group: no node may run all of it, or the spec stops the rest.
   *
   * @param reasons the reasons why the whole group cannot run, one line for each node
   */
  record PartiallyActive(List<String> reasons) implements Phase {
    public PartiallyActive {
      reasons = List.copyOf(reasons);
    }
  }

  /**
   * The details of a handover in progress, which the journal also reports.
   *
   * @param from the node that the group leaves, or null if there is none
   * @param begun when the handover was committed
   * @param detect how long the failure had lasted when the handover was committed, as far as that
   *     is known
   * @param addressesTo the next owner if the addresses move there before the ownership changes, or
   *     null if they move to the current owner
   * @param arrived when the cloud confirmed the move of addresses that moved before the ownership
   *     changed, or otherwise null
   * @param due the deadline by which the addresses of a switchover must arrive, or null if the
   *     handover has no deadline and never gives up. The first cloud call sets the time anew, and
   *     the deadline is not enforced before that call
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

    /** Returns when the fault began, as far as that was known when the handover was committed. */
    public Instant faultSince() {
      return begun.minus(detect);
    }

    /**
     * Returns a copy in which the addresses move to the given node before that node becomes the
     * owner.
     */
    public Handover withAddressesTo(String node) {
      return new Handover(from, cause, begun, detect, node, null, due);
    }

    /** Returns a copy whose addresses have reached the owner. */
    public Handover withArrival(Instant time) {
      return new Handover(from, cause, begun, detect, null, time, null);
    }

    /**
     * Returns a copy with a deadline by which the addresses of a switchover must arrive. A handover
     * caused by a node's shutdown gets no deadline, because that node could not take the addresses
     * back.
     */
    public Handover withDeadline(Instant time) {
      return cause instanceof Cause.NodeShutDown
          ? this
          : new Handover(from, cause, begun, detect, addressesTo, arrived, time);
    }
  }

  /** Returns whether the owner is ordered to run the group in this phase. */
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
