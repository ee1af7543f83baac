package dev.handoff.controller.record;

import dev.handoff.events.Requester;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A constraint on one group and one node that is not in the spec: Pacemaker's {@code cli-prefer}
 * and {@code cli-ban}, and pending moves.
 *
 * @param until when it expires; null: it lasts until it is cleared
 * @param requester who has asked for a ban, or for a move that is not fulfilled yet; null: not
 *     known
 * @param since when the cloud last refused the node; null for all other kinds
 */
public record RuntimeConstraint(
    String group,
    String node,
    Kind kind,
    @Nullable Instant until,
    @Nullable Requester requester,
    @Nullable Instant since) {

  /** Returns a constraint that records neither who requested it nor since when it applies. */
  public static RuntimeConstraint withoutRequester(
      String group, String node, Kind kind, @Nullable Instant until) {
    return new RuntimeConstraint(group, node, kind, until, null, null);
  }

  /** An event that ends some kinds of constraints before they expire. */
  public enum Ending {
    /** {@code handoff clear}. */
    CLEAR,
    /** Another {@code handoff move} of the group. */
    NEW_MOVE,
    /** {@code handoff cleanup}. */
    CLEANUP,
    /** A reboot of the node. */
    REBOOT,
    /** Any change of the spec. */
    NEW_SPEC,
    /** A changed definition of one of the group's services. */
    NEW_SERVICE,
    /** A change of the group's addresses, or of the node's interface. */
    NEW_ADDRESS
  }

  /**
   * The source of a constraint, its precedence, and the events that end it. If constraints leave a
   * group nowhere to run, placement ignores them one by one, from the lowest precedence upwards.
   */
  public enum Kind {
    /**
     * The cloud may take the node away, so groups avoid it. It is derived from the node's notice,
     * and never stored.
     */
    AT_RISK(1),
    /**
     * An operator's move away from the node. Once the group has passed its probation on another
     * node, it becomes {@link #PREFER} of that node.
     */
    AWAY(2, Ending.CLEAR, Ending.NEW_MOVE),
    /**
     * The group's outside check has failed on the node, so the group avoids it. It is derived from
     * the node's {@link OutsideResult}. Only {@code on-fail: move} stores it, to move just once;
     * then it also ends when the node is the owner and the check does not fail.
     */
    OUTSIDE_CHECK_FAILED(3, Ending.CLEANUP, Ending.REBOOT),
    /** Like {@link #AT_RISK}, but the node will surely go within minutes. */
    DRAIN(4),
    /**
     * The cloud refused to move an address to the node, so the group avoids it. It also ends when a
     * move there succeeds.
     */
    ADDRESS_REFUSED(5, Ending.CLEANUP, Ending.REBOOT, Ending.NEW_ADDRESS),
    /**
     * An operator's move to the node. Until the group has arrived its stickiness does not hold it.
     * Then the constraint becomes {@link #PREFER}.
     */
    MOVE(6, Ending.CLEAR, Ending.NEW_MOVE),
    /** An operator's move to the node that has been fulfilled. */
    PREFER(Kind.MANDATORY, Ending.CLEAR, Ending.NEW_MOVE),
    /** An operator's ban. */
    BAN(Kind.MANDATORY, Ending.CLEAR),
    /**
     * The node did not start the group, or failed its probation. It bars the node like a fail-count
     * at its threshold, and expires like one.
     */
    START_FAILED(Kind.MANDATORY, Ending.CLEANUP, Ending.REBOOT, Ending.NEW_SERVICE),
    /**
     * The cloud has failed a switchover away from the node, so the group stays there. It also ends
     * when a command asks for another attempt, or a failure takes the group away; see {@link
     * PinnedGroups}.
     */
    PINNED(Kind.MANDATORY, Ending.CLEANUP, Ending.REBOOT, Ending.NEW_SPEC);

    private static final int MANDATORY = Integer.MAX_VALUE;

    private final int precedence;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of returns an immutable set.
    private final Set<Ending> endings;

    Kind(int precedence, Ending... endings) {
      this.precedence = precedence;
      this.endings = Set.of(endings);
    }

    /** Returns the precedence, from 1 upwards. The lowest gives way first. */
    public int precedence() {
      return precedence;
    }

    /** Returns whether placement ignores the constraint while it cannot be fulfilled. */
    public boolean isBestEffort() {
      return precedence != MANDATORY;
    }

    boolean isEndedBy(Ending event) {
      return endings.contains(event);
    }

    /** Returns whether the constraint comes from an operator's move. */
    public boolean isMove() {
      return isEndedBy(Ending.NEW_MOVE);
    }

    /** Returns whether the controller has set the constraint after a failure. */
    public boolean isFailure() {
      return isEndedBy(Ending.CLEANUP);
    }
  }

  /** Returns the mark of a node to which the cloud has just refused to move an address. */
  public static RuntimeConstraint addressRefused(String group, String node, Instant now) {
    return new RuntimeConstraint(group, node, Kind.ADDRESS_REFUSED, null, null, now);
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
    return RuntimeConstraint.withoutRequester(group.name(), node, Kind.START_FAILED, until);
  }

  public boolean matches(Kind otherKind, String otherGroup, String otherNode) {
    return kind == otherKind && group.equals(otherGroup) && isOn(otherNode);
  }

  public boolean isFailedStartOn(String otherNode) {
    return kind == Kind.START_FAILED && isOn(otherNode);
  }

  public boolean isExpired(Instant now) {
    return until != null && !now.isBefore(until);
  }

  public boolean isOn(String otherNode) {
    return node.equals(otherNode);
  }

  public RuntimeConstraint withKind(Kind other) {
    return RuntimeConstraint.withoutRequester(group, node, other, until);
  }

  /** Returns the command line that clears this constraint. */
  public String undoCommand() {
    String verb = kind.isFailure() ? "cleanup" : "clear";
    // A failed move may also have left a refusal on the other node, which bars the next attempt.
    return "handoff " + verb + " " + group + (kind == Kind.PINNED ? "" : " " + node);
  }
}
