package dev.handoff.dispatch;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes dry runs of a failover's cloud calls at the end of a scheduled run, and saves the denied
 * calls in the cluster's record. The next evaluation warns about them, so a lost tag or permission
 * is noticed while the owner is still healthy.
 */
public final class PermissionWatch {

  /** Dry runs of the calls that a failover needs. */
  public interface DryRun {

    /** An implementation that checks nothing, for a cloud without dry runs. */
    DryRun NONE = _ -> Optional.empty();

    /**
     * Returns the calls that the cloud denies for a cluster, or an empty optional if any dry run
     * got no answer.
     */
    Optional<List<DeniedCall>> findDeniedCalls(ClusterRecord record);
  }

  /**
   * The maximum number of clusters to check in one scheduled run. Dry runs share the cloud's rate
   * limit with real moves, so a large installation checks its clusters in rotation and leaves most
   * of the limit for failovers.
   */
  static final int CLUSTERS_PER_RUN = 10;

  private final ClusterStore store;
  private final DryRun dryRun;

  PermissionWatch(ClusterStore store, DryRun dryRun) {
    this.store = store;
    this.dryRun = dryRun;
  }

  /** Checks the permissions of the clusters that are due in this minute of the rotation. */
  void checkDueClusters(Collection<Outcome> outcomes, Instant now, EventLog log) {
    List<ClusterRecord> all =
        outcomes.stream()
            .filter(Outcome.Evaluated.class::isInstance)
            .map(outcome -> ((Outcome.Evaluated) outcome).record())
            .sorted(Comparator.comparing(record -> record.spec().cluster()))
            .toList();
    int rotationMinutes = Math.ceilDiv(all.size(), CLUSTERS_PER_RUN);
    long minute = now.getEpochSecond() / 60;
    List<ClusterRecord> due =
        IntStream.range(0, all.size())
            .filter(i -> i % rotationMinutes == minute % rotationMinutes)
            .mapToObj(all::get)
            .filter(record -> !record.isHandingOver() && record.deletion() == null)
            .toList();
    Parallel.map(due, record -> updateDeniedCalls(record, log));
  }

  /**
   * Makes a cluster's dry runs, and saves the denied calls if they have changed. Returns whether a
   * change was saved. If saving fails, the cluster's next check tries again.
   */
  private boolean updateDeniedCalls(ClusterRecord checkedRecord, EventLog log) {
    String cluster = checkedRecord.spec().cluster();
    List<DeniedCall> denied = dryRun.findDeniedCalls(checkedRecord).orElse(null);
    if (denied == null || checkedRecord.withDeniedCalls(denied).equals(checkedRecord)) {
      return false;
    }
    List<String> details = denied.stream().map(DeniedCall::detail).toList();
    log.info("dry-runs", Map.of("cluster", cluster, "denied", details));
    return store.read(cluster) instanceof ClusterStore.Reading.Found(long version, var record)
        && record.spec().equals(checkedRecord.spec())
        && store.commit(cluster, version, record.withDeniedCalls(denied))
            instanceof ClusterStore.Commit.Committed;
  }
}
