package dev.handoff.placement;

import dev.handoff.events.spec.GroupSpec.TargetRole;
import dev.handoff.events.spec.Meta;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One resource: its settings and its observed state. */
public record Member(String name, Settings settings, Observed observed) {

  /**
   * The resolved settings: the resource's own value, else its group's, else the cluster's default.
   *
   * @param critical whether this resource may pull along what it depends on (Pacemaker's {@code
   *     critical}, by default true)
   * @param stay why it must stay on its node even if another one scores higher
   */
  public record Settings(
      Meta meta, boolean managed, TargetRole targetRole, boolean critical, Stay stay) {

    public static final Settings DEFAULT =
        new Settings(Meta.PACEMAKER, true, TargetRole.STARTED, true, Stay.FREE);

    public Settings withMeta(Meta newMeta) {
      return new Settings(newMeta, managed, targetRole, critical, stay);
    }
  }

  /**
   * Why a resource must stay on its node as long as it may run there. Pacemaker has no equivalent.
   * Infinite stickiness would also attract the primaries of optional colocations. This affects only
   * mandatory colocations and anti-colocations.
   */
  public enum Stay {
    /** The resource may move. */
    FREE,
    /** The resource is being handed over to the node. */
    HANDED_OVER,
    /** The node is currently unreadable. */
    UNREADABLE,
    /** The resource has reached its move limit. */
    AT_MOVE_LIMIT,
    /** A switchover away from the node has failed. */
    PINNED
  }

  /**
   * The observed state.
   *
   * @param activeOn where it runs now; what ran on an offline node does not count and may be listed
   * @param failCounts at most one for each node
   * @param failures failed operations that are still in the history, oldest first
   */
  public record Observed(
      List<String> activeOn, List<FailCount> failCounts, List<Failure> failures) {

    public static final Observed STOPPED = new Observed(List.of(), List.of(), List.of());

    public Observed {
      activeOn = List.copyOf(activeOn);
      failCounts = List.copyOf(failCounts);
      failures = List.copyOf(failures);
    }
  }

  /**
   * How often a resource failed on a node.
   *
   * @param count from 0 to 1,000,000, which is INFINITY
   * @param lastFailureAt the newest failure; null: not known, and so the count never expires
   */
  public record FailCount(String node, int count, @Nullable Instant lastFailureAt) {}

  /** A failed operation that neither cleanup nor expiry has taken out of the history. */
  public record Failure(String node, Reaction reaction) {}

  /** The reaction to a failed operation. */
  public enum Reaction {
    /** Nothing failed, but the resource's configuration has changed: it is restarted in place. */
    RESTART,
    /**
     * The resource is stopped and started again, where placement says. One that is not managed is
     * left as it is, but what is ordered after it waits.
     */
    RECOVER,
    /** The failure is ignored, and its fail-count causes no ban. */
    IGNORE,
    /** The resource stays as it is, and its failures never expire. */
    BLOCK,
    /** The resource is stopped, and stays so everywhere. */
    STOP,
    /** The node counts as standby, for everything. */
    STANDBY,
    /** The stop failed and there is no fencing: it cannot be moved. */
    STUCK,
    /** The resource can never run on that node (not installed, not configured, not allowed). */
    BAN
  }
}
