package dev.handoff.controller.decision;

import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PowerOff;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The input of the controller's decision: the state that one evaluation has read, and the results
 * of its cloud calls so far.
 *
 * @param evidence the record, the nodes' heartbeats, and the current time
 * @param hasNewBeat whether this evaluation has read a heartbeat that was not yet in the record
 * @param places where each address points, by address name. Addresses that were not looked up are
 *     absent
 * @param moveResults the results of this evaluation's move calls, by address name
 * @param dryRuns the results of this evaluation's dry runs, one for each address
 * @param ownMoves the groups whose addresses this evaluation is moving, each with the time until
 *     which the calls of earlier attempts may still take effect
 * @param fenceResults the results of power-off calls, by node
 * @param voidPowerOffs the power-offs that this evaluation has noted, and whose first call was
 *     refused or no longer due, by node
 * @param releaseResults the results of this evaluation's calls to release addresses, by address
 *     name
 * @param lateBound the longest time after which an unanswered call may still take effect
 * @param poolInstances the instances of all pools, or null if this evaluation has not listed them
 */
public record Snapshot(
    Evidence evidence,
    boolean hasNewBeat,
    Map<String, Place> places,
    Map<String, Moved> moveResults,
    Map<Target, List<Moved>> dryRuns,
    Map<String, Instant> ownMoves,
    Map<String, Fenced> fenceResults,
    Map<String, PowerOff> voidPowerOffs,
    Map<String, Moved> releaseResults,
    Duration lateBound,
    @Nullable Set<String> poolInstances) {

  /** A group, and the node to which a switchover would move it. */
  public record Target(String group, String node) {}

  /**
   * Returns whether the pools have been listed and the record has a node for each of their
   * instances. Always returns true for a cluster without pools.
   */
  public boolean knowsAllPoolMembers() {
    ClusterSpec spec = record().spec();
    return spec.pools().isEmpty()
        || (poolInstances != null && poolInstances.stream().allMatch(spec::hasMachine));
  }

  public ClusterRecord record() {
    return evidence.record();
  }

  public Instant now() {
    return evidence.now();
  }
}
