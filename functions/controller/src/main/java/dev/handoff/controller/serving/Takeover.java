package dev.handoff.controller.serving;

import dev.handoff.controller.selection.Retries;
import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes whether a group can fail over, and to which nodes. The status, the dashboard, {@code
 * handoff doctor}, alerts and the scheduled evaluation all report this result.
 *
 * @param backup whether the group has a backup, regardless of maintenance or a hold
 * @param candidates the nodes other than the owner that can take over the whole group now
 * @param lastResort an explanatory sentence for each candidate that would be chosen only as a last
 *     resort, by node name
 * @param barred the nodes other than the owner that cannot take over
 * @param suspension why no group of the cluster fails over, or null if failovers are not suspended
 * @param nextAttempt the next attempt on a node that past failures keep out while the owner is
 *     failing, or null if none is planned
 */
public record Takeover(
    Backup backup,
    List<String> candidates,
    Map<String, String> lastResort,
    List<Barred> barred,
    @Nullable String suspension,
    Retries.@Nullable Attempt nextAttempt) {

  /** The result for a group that has no backups, and is not expected to fail over. */
  public static final Takeover NONE =
      new Takeover(Backup.NOT_EXPECTED, List.of(), Map.of(), List.of(), null, null);

  /** The value of {@link #obstacle} if no other node can take over the group. */
  public static final String NO_CANDIDATE = "no other node can take over";

  public Takeover {
    candidates = List.copyOf(candidates);
    lastResort = SortedCopy.of(lastResort);
    barred = List.copyOf(barred);
  }

  /** Returns why the group cannot fail over, or null if it can or is not expected to. */
  public @Nullable String obstacle() {
    if (backup == Backup.NOT_EXPECTED) {
      return null;
    }
    return suspension == null && candidates.isEmpty() ? NO_CANDIDATE : suspension;
  }

  /** Returns the reason of each node that cannot take over, in one line. */
  public String describeBarredNodes() {
    return barred.stream()
        .map(bar -> bar.node() + ": " + bar.why())
        .collect(Collectors.joining("; "));
  }

  /** Whether another node could take over a group. */
  public enum Backup {
    /**
     * The spec expects no failover, because it allows the group on no other node, stops a resource
     * or does not manage the group.
     */
    NOT_EXPECTED,
    /** Another node can take over. */
    AVAILABLE,
    /** Another node is eligible, but the cloud is known to prevent a failover to each such node. */
    BLOCKED_BY_CLOUD,
    /** The spec allows the group on other nodes, but none of them is eligible. */
    INELIGIBLE;

    /** Returns whether the group should be able to fail over, but has no node to go to. */
    public boolean isMissing() {
      return this == BLOCKED_BY_CLOUD || this == INELIGIBLE;
    }
  }

  /**
   * A node that cannot take over the group.
   *
   * @param remedies the commands that would make the node eligible, if there are any
   */
  public record Barred(String node, String why, List<String> remedies) {

    public Barred {
      remedies = List.copyOf(remedies);
    }
  }
}
