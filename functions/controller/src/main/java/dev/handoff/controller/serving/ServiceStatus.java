package dev.handoff.controller.serving;

import dev.handoff.events.json.OmittedIfFalse;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Describes whether a group is served. A group is served if its addresses point to a node that
 * reports all of the group's services as running.
 *
 * @param node the node that this status refers to, or null if it refers to no node
 * @param since the start of the recorded outage, or else the latest time at which this state can
 *     have started, or null if that is not known
 * @param reason why the group is not served or its state is unknown, or null if a node serves the
 *     group
 * @param outage whether the outage is intended, transient or lasting, or null if a node or a NAT
 *     gateway serves the clients
 * @param probablyDown whether the state is unknown because the node has stopped sending heartbeats,
 *     and either the controller has confirmed that, or no other node sends any
 */
public record ServiceStatus(
    State state,
    @Nullable String node,
    @Nullable Instant since,
    @Nullable String reason,
    @Nullable Outage outage,
    @OmittedIfFalse boolean probablyDown) {

  /** The possible answers to whether a group is served, ordered from best to worst. */
  public enum State {
    SERVED,
    /** Clients are served, but a route points to its fallback NAT gateway instead of a node. */
    FALLBACK,
    UNKNOWN,
    NOT_SERVED
  }

  /** The kind of outage of a group that is not known to be served. */
  public enum Outage {
    /** The outage is intended, because the spec stops the group. */
    INTENDED,
    /**
     * The outage should end soon, because a handover or a start is in progress and is not blocked.
     */
    TRANSIENT,
    /** The outage is expected to last, because no recovery is known to be in progress. */
    LASTING
  }

  public static ServiceStatus served(String node) {
    return new ServiceStatus(State.SERVED, node, null, null, null, false);
  }

  public static ServiceStatus notServed(@Nullable String node, String reason) {
    return new ServiceStatus(State.NOT_SERVED, node, null, reason, Outage.LASTING, false);
  }

  public static ServiceStatus unknown(@Nullable String node, String reason) {
    return new ServiceStatus(State.UNKNOWN, node, null, reason, Outage.LASTING, false);
  }

  /** Returns the status of a group whose route points to its fallback NAT gateway. */
  public static ServiceStatus fallback(String reason) {
    return new ServiceStatus(State.FALLBACK, null, null, reason, null, false);
  }

  public ServiceStatus withOutage(Outage kind) {
    return new ServiceStatus(state, node, since, reason, kind, probablyDown);
  }

  ServiceStatus withSince(@Nullable Instant start) {
    return new ServiceStatus(state, node, start, reason, outage, probablyDown);
  }

  ServiceStatus withProbablyDown(boolean isProbablyDown) {
    return new ServiceStatus(state, node, since, reason, outage, isProbablyDown);
  }

  /**
   * Returns whether a node serves the group. Returns false if the fallback NAT gateway serves it.
   */
  public boolean isServed() {
    return state == State.SERVED;
  }

  /**
   * Returns whether the group is known not to be served, and the outage is neither intended nor
   * about to be ended by a handover or a start.
   */
  public boolean isDown() {
    return state == State.NOT_SERVED && outage == Outage.LASTING;
  }

  /** Describes the status without the group's name, as in "served by a", for use in a table. */
  public String describe() {
    return switch (state) {
      case SERVED -> "served by " + node;
      case FALLBACK -> "served by the NAT gateway: " + reason;
      case UNKNOWN -> "not known whether served: " + reason;
      case NOT_SERVED -> "not served: " + reason;
    };
  }

  /** Describes the status as a sentence without a full stop, as in "web is served by a". */
  public String describeAsSentence(String group) {
    return switch (state) {
      case SERVED -> group + " is served by " + node;
      case FALLBACK -> group + " is served by the NAT gateway: " + reason;
      case UNKNOWN ->
          probablyDown
              ? group + " is probably DOWN: " + node + " has stopped sending heartbeats"
              : "It is not known whether " + group + " is served: " + reason;
      case NOT_SERVED -> group + " is not served: " + reason;
    };
  }
}
