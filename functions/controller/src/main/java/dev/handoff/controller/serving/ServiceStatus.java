package dev.handoff.controller.serving;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether a group is served: its addresses point to a node that reports all its services running.
 *
 * @param node the node that was judged; null: none
 * @param since when this state began, at the latest; null: the record does not show it
 * @param reason why it is not served, or why that is not known; null: it is served
 * @param outage what to expect; null if a node or a NAT gateway serves the clients
 */
public record ServiceStatus(
    State state,
    @Nullable String node,
    @Nullable Instant since,
    @Nullable String reason,
    @Nullable Outage outage) {

  /** From best to worst. */
  public enum State {
    SERVED,
    /** Clients get through, but a route uses its NAT gateway instead of a node. */
    FALLBACK,
    UNKNOWN,
    NOT_SERVED
  }

  /** The kind of outage of a group that is not known to be served. */
  public enum Outage {
    /** The spec stops the group. */
    INTENDED,
    /** A handover or a start is under way, and nothing blocks it. */
    TRANSIENT,
    /** Nothing is known that would end the outage. */
    LASTING
  }

  public static ServiceStatus served(String node) {
    return new ServiceStatus(State.SERVED, node, null, null, null);
  }

  public static ServiceStatus notServed(@Nullable String node, String reason) {
    return new ServiceStatus(State.NOT_SERVED, node, null, reason, Outage.LASTING);
  }

  public static ServiceStatus unknown(@Nullable String node, String reason) {
    return new ServiceStatus(State.UNKNOWN, node, null, reason, Outage.LASTING);
  }

  /** Returns the status of a group whose clients get through by a route's NAT gateway. */
  public static ServiceStatus fallback(String reason) {
    return new ServiceStatus(State.FALLBACK, null, null, reason, null);
  }

  public ServiceStatus withOutage(Outage kind) {
    return new ServiceStatus(state, node, since, reason, kind);
  }

  ServiceStatus withSince(@Nullable Instant start) {
    return new ServiceStatus(state, node, start, reason, outage);
  }

  /** Returns whether a node serves the group. A NAT gateway does not count. */
  public boolean isServed() {
    return state == State.SERVED;
  }

  /**
   * Returns whether the group should be served, is not, and no handover is about to change that.
   */
  public boolean isDown() {
    return state == State.NOT_SERVED && outage == Outage.LASTING;
  }

  /** Returns the judgement for a column beside the name of the group. */
  public String describe() {
    return switch (state) {
      case SERVED -> "served by " + node;
      case FALLBACK -> "served by the NAT gateway: " + reason;
      case UNKNOWN -> "not known whether served: " + reason;
      case NOT_SERVED -> "not served: " + reason;
    };
  }

  /** Returns the judgement as a sentence without a full stop. */
  public String describeAsSentence(String group) {
    return switch (state) {
      case SERVED -> group + " is served by " + node;
      case FALLBACK -> group + " is served by the NAT gateway: " + reason;
      case UNKNOWN -> "It is not known whether " + group + " is served: " + reason;
      case NOT_SERVED -> group + " is not served: " + reason;
    };
  }
}
