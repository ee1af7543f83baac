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
 * Tries the calls of a failover at the end of a scheduled run, and stores those that are denied. So
 * a lost tag or permission shows while the owner is still well. The next evaluation warns of it.
 */
public final class PermissionWatch {

  /** Dry runs of the calls that a failover needs. */
  public interface DryRun {

    /** For a cloud that has no dry runs. */
    DryRun NONE = _ -> Optional.empty();

    /** Returns the denied calls of a cluster; empty if the cloud did not answer for every call. */
    Optional<List<DeniedCall>> findDeniedCalls(ClusterRecord record);
  }

  /**
   * Dry runs use up the same request limit as real moves. So the clusters of a large installation
   * take turns, and a failover always finds most of the limit unused.
   */
  static final int CLUSTERS_PER_RUN = 10;

  private final ClusterStore store;
  private final DryRun dryRun;

  PermissionWatch(ClusterStore store, DryRun dryRun) {
    this.store = store;
    this.dryRun = dryRun;
  }

  /** Tries the clusters whose turn it is in this minute. */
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

  /** Returns whether a change was stored. If that fails, the cluster's next turn repeats it. */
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
