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
 * Makes dry runs of a failover's cloud calls at the end of a scheduled run, and saves the findings
 * in the cluster's record. The next evaluation warns about them, so a lost tag or permission, or a
 * source/destination check that was turned on, is noticed while the owner is still healthy.
 */
public final class PermissionWatch {

  /** Dry runs of the calls that a failover needs. */
  public interface DryRun {

    /** An implementation that checks nothing, for a cloud without dry runs. */
    DryRun NONE = _ -> Optional.empty();

    /**
     * Returns what would make a failover of a cluster fail, or an empty optional if any dry run got
     * no answer.
     */
    Optional<Findings> check(ClusterRecord record);
  }

  /**
   * The result of one cluster's check.
   *
   * @param sourceCheckedInterfaces the IDs of the nodes' interfaces that would drop routed traffic
   * @param missingRouteTables the IDs of the spec's route tables that the cloud does not list
   */
  public record Findings(
      List<DeniedCall> deniedCalls,
      List<String> sourceCheckedInterfaces,
      List<String> missingRouteTables) {

    public Findings {
      deniedCalls = List.copyOf(deniedCalls);
      sourceCheckedInterfaces = List.copyOf(sourceCheckedInterfaces);
      missingRouteTables = List.copyOf(missingRouteTables);
    }

    /** Returns the record with these findings instead of those of the previous check. */
    public ClusterRecord applyTo(ClusterRecord record) {
      return record
          .withObservations(
              record
                  .observations()
                  .withSourceCheckedInterfaces(sourceCheckedInterfaces)
                  .withMissingRouteTables(missingRouteTables))
          .withDeniedCalls(deniedCalls);
    }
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
    Parallel.map(due, record -> updateFindings(record, log));
  }

  /**
   * Makes a cluster's dry runs, and saves the findings if they have changed. Returns whether a
   * change was saved. If saving fails, the cluster's next check tries again.
   */
  private boolean updateFindings(ClusterRecord checkedRecord, EventLog log) {
    String cluster = checkedRecord.spec().cluster();
    Findings findings = dryRun.check(checkedRecord).orElse(null);
    if (findings == null || findings.applyTo(checkedRecord).equals(checkedRecord)) {
      return false;
    }
    List<String> details = findings.deniedCalls().stream().map(DeniedCall::detail).toList();
    log.info("dry-runs", Map.of("cluster", cluster, "denied", details));
    return store.read(cluster) instanceof ClusterStore.Reading.Found(long version, var record)
        && record.spec().equals(checkedRecord.spec())
        && store.commit(cluster, version, findings.applyTo(record))
            instanceof ClusterStore.Commit.Committed;
  }
}
