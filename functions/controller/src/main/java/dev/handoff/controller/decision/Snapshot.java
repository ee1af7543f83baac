package dev.handoff.controller.decision;

import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All that one evaluation has read.
 *
 * @param evidence the record, the nodes' beats, and the time
 * @param hasNewBeat whether this evaluation has read a beat that the record had not seen
 * @param places where addresses point, by address name; those that were not queried are absent
 * @param moveResults the results of this evaluation's move calls, by address name
 * @param dryRuns the results of this evaluation's dry runs, one for each address
 * @param ownMoves the groups whose addresses this evaluation is moving, each with the time until
 *     which the calls of earlier attempts may land
 * @param fenceResults the results of power-off calls, by node
 * @param releaseResults the results of this evaluation's release calls, by address name; empty: it
 *     has made none
 * @param lateBound the longest time after which a call that was given up may still take effect
 * @param poolInstances the instances of all pools, as this evaluation has listed them; null: it has
 *     not
 */
public record Snapshot(
    Evidence evidence,
    boolean hasNewBeat,
    Map<String, Place> places,
    Map<String, Moved> moveResults,
    Map<Target, List<Moved>> dryRuns,
    Map<String, Instant> ownMoves,
    Map<String, Fenced> fenceResults,
    Map<String, Moved> releaseResults,
    Duration lateBound,
    @Nullable Set<String> poolInstances) {

  /** A node to which a group is to move. */
  public record Target(String group, String node) {}

  /** Whether the record has a node for every instance that the pools are known to have. */
  boolean knowsAllPoolMembers() {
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
