package dev.handoff.placement;

import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A constraint as placement sees it. A subject is the name of a unit or of a member of a group.
 *
 * <p>{@link #id()} is unique and identifies it to users.
 */
public sealed interface PlacementConstraint {

  String id();

  /**
   * Adds {@code score} to the subject on a node. On a group it counts once.
   *
   * @param until from this time on it has no effect; null: until it is cleared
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

  /** Adds {@code score} to the subject on every node where the rule holds. */
  record ByRule(String id, String subject, Rule rule, Score score) implements PlacementConstraint {}

  /**
   * {@code dependent} runs where {@code primary} runs, as far as the score demands; a negative
   * score keeps them apart.
   *
   * @param influence whether the dependent's own scores may move the primary
   */
  record Colocation(String id, String dependent, String primary, Score score, boolean influence)
      implements PlacementConstraint {}

  /**
   * {@code then} starts after {@code first}.
   *
   * @param mandatory {@code then} runs only when {@code first} runs; false: no effect on placement
   * @param symmetrical it also stops before {@code first} stops
   */
  record Order(String id, String first, String then, boolean mandatory, boolean symmetrical)
      implements PlacementConstraint {}

  /**
   * Makes units the instances of a plain Pacemaker clone. Only a CIB has clones; a spec has
   * services that run everywhere.
   *
   * @param id name of a lone unit that stands for the clone in other constraints. It gets no node
   * @param instances how many units, directly after that one, are its instances ({@code clone-max})
   * @param maxPerNode most instances on one node ({@code clone-node-max})
   * @param minInstances instances that must run before what is ordered after the clone starts
   *     ({@code clone-min}); 0 if not set
   * @param interleave an instance depends only on another clone's instance on the same node
   * @param unique the instances differ from each other ({@code globally-unique})
   * @param anyInstanceOrders ids of the orders with {@code require-all=false}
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
   * Marks a Pacemaker group that is itself unmanaged. Pacemaker 2.1 omits the group's own steps
   * from a transition, so whatever waits for them never happens. Only a CIB has this.
   *
   * @param id name of the group
   */
  record UnmanagedGroup(String id) implements PlacementConstraint {}

  /** The source of a constraint. */
  enum Origin {
    /** The cluster's configuration. */
    CONFIGURED,
    /** An operator's move. */
    PREFER,
    /** An operator's ban. */
    BAN,
    /** An operator's move away, while another node may run the whole unit. */
    AWAY,
    /** The cloud will take the node away, and another one may run the unit. */
    DRAINING,
    /** The controller: the node's beat keeps the unit away. The id is the reason. */
    NOT_READY,
    /** The controller: the node did not start the group in time. */
    START_FAILED,
    /** The controller: the cloud refused to move an address there, and another node may run it. */
    ADDRESS_REFUSED,
    /** The controller: the outside check failed there, and another node may run it. */
    OUTSIDE_CHECK_FAILED
  }
}
