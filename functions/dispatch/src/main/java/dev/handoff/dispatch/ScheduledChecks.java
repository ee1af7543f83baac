package dev.handoff.dispatch;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.record.CloudFinding;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.ObservationCache;
import dev.handoff.dispatch.preflight.InspectionReport;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Checks at the end of a scheduled run whether the cloud would let a failover work, and saves the
 * findings in the cluster's record. The next evaluation warns about them, so a change in the cloud
 * is noticed while the owner is still healthy. Dry runs are made in every run, and the reads of
 * {@code handoff doctor} every few minutes.
 */
public final class ScheduledChecks {

  /** The read-only checks of {@code handoff doctor}. */
  public interface Inspection {

    /** Returns what these checks report about a spec, including the reads that have failed. */
    List<NetworkFinding> inspect(ClusterSpec spec);
  }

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
   * The result of one cluster's dry runs.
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
   * The maximum number of clusters to check in one scheduled run. Checks share the cloud's rate
   * limit with real moves, so a large installation checks its clusters in rotation and leaves most
   * of the limit for failovers.
   */
  static final int CLUSTERS_PER_RUN = 10;

  /**
   * The time between two inspections of a healthy cluster. The function is billed while it waits
   * for their reads. It is a little less than five runs, because runs do not start on the second.
   */
  static final Duration INSPECTION_INTERVAL = Duration.ofSeconds(270);

  /**
   * The time between two inspections of a cluster that has findings. The next run confirms a
   * finding before its warning is sent, and shows a repair. On Oracle Cloud, each node causes a run
   * in every minute, and this time skips most of them.
   */
  private static final Duration REINSPECTION_INTERVAL = Duration.ofSeconds(45);

  /** The time after which an inspection is abandoned, so that the invocation can end. */
  private static final Duration INSPECTION_TIMEOUT = Duration.ofSeconds(10);

  private final ClusterStore store;
  private final DryRun dryRun;
  private final Inspection inspection;
  private final Duration inspectionTimeout;

  /**
   * When this process last inspected each cluster. A new process inspects at once. The time is not
   * stored, because a commit could make a failover's evaluation start again.
   */
  private final Map<String, Instant> inspectedAt = new ConcurrentHashMap<>();

  public ScheduledChecks(ClusterStore store, DryRun dryRun, Inspection inspection) {
    this(store, dryRun, inspection, INSPECTION_TIMEOUT);
  }

  ScheduledChecks(
      ClusterStore store, DryRun dryRun, Inspection inspection, Duration inspectionTimeout) {
    this.store = store;
    this.dryRun = dryRun;
    this.inspection = inspection;
    this.inspectionTimeout = inspectionTimeout;
  }

  /** Returns checks that find nothing. */
  static ScheduledChecks none(ClusterStore store) {
    return new ScheduledChecks(store, DryRun.NONE, _ -> List.of());
  }

  /** Checks the clusters that are due in this minute of the rotation. */
  public void checkDueClusters(Collection<Outcome> outcomes, Instant now, EventLog log) {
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
    Parallel.map(due, record -> updateFindings(record, now, log));
  }

  /**
   * Checks a cluster, and saves the findings if they have changed. Returns whether a change was
   * saved.
   */
  private boolean updateFindings(ClusterRecord checkedRecord, Instant now, EventLog log) {
    String cluster = checkedRecord.spec().cluster();
    var results =
        Parallel.both(() -> inspectIfDue(checkedRecord, now), () -> dryRun.check(checkedRecord));
    Optional<InspectionReport> inspected = results.first();
    Optional<Findings> dryRuns = results.second();
    UnaryOperator<ClusterRecord> update =
        record -> {
          // The inspection leaves out what the dry runs report, so it must see their findings.
          ClusterRecord next = dryRuns.map(found -> found.applyTo(record)).orElse(record);
          return inspected.map(found -> found.applyTo(next)).orElse(next);
        };
    ClusterRecord updated = update.apply(checkedRecord);
    logChanges(checkedRecord, updated, inspected, log);
    if (updated.equals(checkedRecord)) {
      return false;
    }
    // Inspect again in the next run if the findings cannot be saved.
    Instant inspectionTime = inspected.isPresent() ? inspectedAt.remove(cluster) : null;
    boolean isSaved =
        store.read(cluster) instanceof ClusterStore.Reading.Found(long version, var record)
            && record.spec().equals(checkedRecord.spec())
            && !record.isHandingOver()
            && store.commit(cluster, version, update.apply(record))
                instanceof ClusterStore.Commit.Committed;
    if (isSaved && inspectionTime != null) {
      inspectedAt.put(cluster, inspectionTime);
    }
    return isSaved;
  }

  private Optional<InspectionReport> inspectIfDue(ClusterRecord record, Instant now) {
    ObservationCache known = record.observations();
    Duration interval =
        known.cloudFindings().isEmpty() && known.sourceCheckedInterfaces().isEmpty()
            ? INSPECTION_INTERVAL
            : REINSPECTION_INTERVAL;
    Instant last = inspectedAt.get(record.spec().cluster());
    if (last != null && Duration.between(last, now).abs().compareTo(interval) < 0) {
      return Optional.empty();
    }
    inspectedAt.put(record.spec().cluster(), now);
    return Optional.of(inspect(record.spec()));
  }

  /** Returns an inspection's result, which is "not known" if it is too slow, or throws. */
  private InspectionReport inspect(ClusterSpec spec) {
    var reads = new FutureTask<>(() -> new InspectionReport(inspection.inspect(spec)));
    Thread.startVirtualThread(reads);
    try {
      return reads.get(inspectionTimeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return InspectionReport.unknown(
          "no result within " + TimeText.formatDuration(inspectionTimeout));
    } catch (ExecutionException e) {
      return InspectionReport.unknown(String.valueOf(e.getCause()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return InspectionReport.unknown("interrupted");
    } finally {
      reads.cancel(true);
    }
  }

  private static void logChanges(
      ClusterRecord before,
      ClusterRecord after,
      Optional<InspectionReport> inspected,
      EventLog log) {
    String cluster = before.spec().cluster();
    ObservationCache was = before.observations();
    ObservationCache is = after.observations();
    if (!is.withCloudFindings(was.cloudFindings()).equals(was)) {
      List<String> denied = is.deniedCalls().stream().map(DeniedCall::detail).toList();
      log.info("dry-runs", Map.of("cluster", cluster, "denied", denied));
    }
    List<String> unknown = inspected.map(InspectionReport::describeFailedReads).orElse(List.of());
    if (!unknown.isEmpty() || !is.cloudFindings().equals(was.cloudFindings())) {
      List<String> failed = is.cloudFindings().stream().map(CloudFinding::detail).toList();
      log.info("cloud-checks", Map.of("cluster", cluster, "failed", failed, "unknown", unknown));
    }
  }
}
