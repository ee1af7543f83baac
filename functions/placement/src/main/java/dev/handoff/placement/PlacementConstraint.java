package dev.handoff.placement;

import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A constraint in the input of placement. Its subject, the resource to which it applies, is the
 * name of a unit or of a member of a group.
 *
 * <p>{@link #id()} is unique, and identifies the constraint to users.
 */
public sealed interface PlacementConstraint {

  String id();

  /**
   * A location constraint that adds {@code score} to the subject's score on one node. For a group,
   * the score is added once and not per member.
   *
   * @param until the time at which the constraint expires, or null if it lasts until it is cleared
   */
  record OnNode(
      String id, String subject, String node, Score score, Origin origin, @Nullable Instant until)
      implements PlacementConstraint {

    /** Returns a location constraint that comes from the configuration, and never expires. */
    public static OnNode configured(String id, String subject, String node, Score score) {
      return new OnNode(id, subject, node, score, Origin.CONFIGURED, null);
    }

    public boolean hasExpired(Instant now) {
      return until != null && !now.isBefore(until);
    }
  }

  /**
   * A location constraint that adds {@code score} to the subject's score on every node that matches
   * the rule.
   */
  record ByRule(String id, String subject, Rule rule, Score score) implements PlacementConstraint {}

  /**
   * A constraint that places {@code dependent} on the same node as {@code primary}, or on a
   * different node if the score is negative. An infinite score is mandatory, and a finite score is
   * a preference.
   *
   * @param influence whether the dependent's own scores may move a running primary
   */
  record Colocation(String id, String dependent, String primary, Score score, boolean influence)
      implements PlacementConstraint {}

  /**
   * A constraint that starts the resource {@code then} after the resource {@code first}.
   *
   * @param mandatory whether {@code then} may run only when {@code first} runs. An optional order
   *     has no effect on placement
   * @param symmetrical whether {@code then} must also stop before {@code first} stops
   */
  record Order(String id, String first, String then, boolean mandatory, boolean symmetrical)
      implements PlacementConstraint {}

  /**
   * Declares that some units are the instances of a plain Pacemaker clone. Clones come only from a
   * Pacemaker configuration (CIB); a Handoff spec uses {@code runs: everywhere} instead.
   *
   * @param id the name of a placeholder resource that represents the clone in other constraints,
   *     and is never assigned to a node
   * @param instances the number of instances ({@code clone-max}). They are the units that directly
   *     follow the placeholder
   * @param maxPerNode the maximum number of instances on one node ({@code clone-node-max})
   * @param minInstances the number of instances that must run before a resource that is ordered
   *     after the clone may start ({@code clone-min}), or 0 if not set
   * @param interleave whether an instance depends only on another clone's instance on the same node
   * @param unique whether the instances differ from each other ({@code globally-unique})
   * @param anyInstanceOrders the ids of the order constraints with {@code require-all=false}
   */
  record Clone(
      String id,
      int instances,
      int maxPerNode,
      int minInstances,
      boolean interleave,
      boolean unique,
      Set<String> anyInstanceOrders)
      implements PlacementConstraint {}

  /**
   * Marks a Pacemaker group that is itself unmanaged. Pacemaker 2.1 omits such a group's
   * pseudo-steps from a transition, so any step that waits for them is never executed. This
   * constraint comes only from a Pacemaker configuration (CIB).
   *
   * @param id the name of the group
   */
  record UnmanagedGroup(String id) implements PlacementConstraint {}

  /** The source of a constraint. */
  enum Origin {
    /** The constraint is part of the cluster's configuration. */
    CONFIGURED,
    /** An operator has moved the unit to the node. */
    PREFER,
    /** An operator has banned the unit from the node. */
    BAN,
    /**
     * An operator has moved the unit away from the node. This applies only while another node can
     * run the whole unit.
     */
    AWAY,
    /** The cloud is about to take the node out of service, and another node can run the unit. */
    DRAINING,
    /**
     * The node's heartbeat shows that the node is not ready to run the unit. The constraint's id
     * holds the reason.
     */
    NOT_READY,
    /**
     * The controller has banned the node, because the node failed to start the group or failed just
     * after a switchover.
     */
    START_FAILED,
    /** The cloud has refused to move an address to the node, and another node can run the unit. */
    ADDRESS_REFUSED,
    /** The group's outside check has failed on the node, and another node can run the group. */
    OUTSIDE_CHECK_FAILED
  }
}
