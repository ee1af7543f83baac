package dev.handoff.controller.record;

import dev.handoff.events.Requester;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A constraint on one group and one node that is not in the spec: Pacemaker's {@code cli-prefer}
 * and {@code cli-ban}, and pending moves.
 *
 * @param until when it expires; null: it lasts until it is cleared
 * @param requester who has asked for a ban, or for a move that is not fulfilled yet; null: not
 *     known
 */
public record RuntimeConstraint(
    String group, String node, Kind kind, @Nullable Instant until, @Nullable Requester requester) {

  public RuntimeConstraint(String group, String node, Kind kind, @Nullable Instant until) {
    this(group, node, kind, until, null);
  }

  /** The source of a constraint, and the sign of its score. */
  public enum Kind {
    /** An operator's move that has been fulfilled: plus infinity. */
    PREFER,
    /**
     * An operator's move to the node: plus infinity, and until the group has arrived its stickiness
     * does not hold it. Then it becomes {@link #PREFER}.
     */
    MOVE,
    /**
     * An operator's move away from the node: minus infinity for as long as another node may run the
     * whole group. Once the group has arrived elsewhere it becomes {@link #PREFER} of that node.
     */
    AWAY,
    /**
     * The cloud will take the node away: minus infinity for as long as another node may run the
     * group. It is derived from the node's notice, and never stored.
     */
    DRAIN,
    /** An operator's ban: minus infinity. */
    BAN,
    /**
     * The node did not start the group within its time: minus infinity. It ends like a fail-count:
     * by the failure-timeout, a reboot or a cleanup.
     */
    START_FAILED,
    /**
     * The cloud refused to move an address to the node: minus infinity for as long as another node
     * may run the group. It ends when a move there succeeds, or by a reboot or a cleanup.
     */
    ADDRESS_REFUSED,
    /**
     * The group's check from outside failed on the node: minus infinity for as long as another node
     * may run the group. It ends when the node is the owner and the check does not fail, or by a
     * reboot or a cleanup.
     */
    NOT_REACHED,
    /**
     * A switchover away from the node has failed, so the group stays there even on standby or under
     * a ban. It expires if only the dry run has failed. Otherwise it ends when an operator acts, or
     * when a failure takes the group away.
     */
    KEPT;

    /** Returns whether the constraint comes from an operator's move. */
    public boolean isMove() {
      return this == PREFER || this == MOVE || this == AWAY;
    }

    /**
     * Returns whether the controller has set the constraint after a failure, so that a cleanup ends
     * it.
     */
    public boolean isFailure() {
      return this == START_FAILED || this == ADDRESS_REFUSED || this == NOT_REACHED || this == KEPT;
    }
  }

  /** Returns the ban after a failed start. It ends with the group's shortest failure-timeout. */
  public static RuntimeConstraint startFailed(GroupSpec group, String node, Instant now) {
    Instant until =
        group.services().stream()
            .map(service -> group.options(service.name()).meta().failureTimeout())
            .filter(Duration::isPositive)
            .min(Duration::compareTo)
            .map(now::plus)
            .orElse(null);
    return new RuntimeConstraint(group.name(), node, Kind.START_FAILED, until);
  }

  public boolean isFailedStartOn(String otherNode) {
    return kind == Kind.START_FAILED && isOn(otherNode);
  }

  public boolean isOver(Instant now) {
    return until != null && !now.isBefore(until);
  }

  public boolean isOn(String otherNode) {
    return node.equals(otherNode);
  }

  public RuntimeConstraint withKind(Kind other) {
    return new RuntimeConstraint(group, node, other, until);
  }

  /** Returns the command line that clears this constraint. */
  public String undo() {
    String verb = kind.isFailure() ? "cleanup" : "clear";
    // A failed move may also have left a refusal on the other node, which bars the next attempt.
    return "handoff " + verb + " " + group + (kind == Kind.KEPT ? "" : " " + node);
  }
}
