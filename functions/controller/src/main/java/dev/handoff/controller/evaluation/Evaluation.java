package dev.handoff.controller.evaluation;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Evaluates one cluster: read, decide, commit, act, verify, commit, alert.
 *
 * <p>An evaluation may die between any two calls. The next one derives the remaining work from the
 * committed record; uncommitted work has not begun. If two evaluations run at once, a
 * compare-and-swap lets only one of them act.
 */
public final class Evaluation {

  private final Ports ports;

  public Evaluation(Ports ports) {
    this.ports = ports;
  }

  /**
   * Runs one evaluation of a cluster. It takes at most {@link EvaluationRun#TIME_BUDGET} with the
   * extensions described there, plus the time of the calls in progress, and up to a minute to send
   * a burst of alerts.
   */
  public Outcome run(String cluster, Trigger trigger) {
    long startNanos = ports.time().nanos();
    List<String> problems = new ArrayList<>();
    Trigger roundTrigger = trigger == Trigger.FIRST_BEAT ? Trigger.BEAT : trigger;
    EvaluationRun run = new EvaluationRun(ports, cluster, roundTrigger, startNanos, problems, null);
    Outcome outcome = runRoundsUntilDone(cluster, run);
    if (outcome instanceof Outcome.NoCluster && isRecordUnexpectedlyMissing(cluster, trigger)) {
      return new Outcome.RecordMissing(cluster);
    }
    if (outcome instanceof Outcome.Evaluated evaluated
        && evaluated.decision() != null
        && !evaluated.record().isRestoredFromBackup()
        && !evaluated.record().spec().pools().isEmpty()) {
      // Update the pools after the groups, so that no failover has to wait for the listing of their
      // instances. That listing can fail while a zone is down.
      PoolUpkeep pools = new PoolUpkeep(ports, evaluated.decision(), problems);
      if (pools.run(trigger)) {
        run =
            new EvaluationRun(
                ports, cluster, roundTrigger, startNanos, problems, pools.listedInstances());
        outcome = runRoundsUntilDone(cluster, run);
      } else {
        outcome =
            new Outcome.Evaluated(
                evaluated.record(), evaluated.decision(), problems, evaluated.serving());
      }
    }
    // Send deferred alerts in further rounds, so that they report the current state, and a failure
    // in the meantime is still handled.
    long doneNanos = ports.time().nanos();
    while (run.waitForDeferredAlerts(outcome, doneNanos)) {
      outcome = runRoundsUntilDone(cluster, run);
    }
    return outcome;
  }

  /**
   * Returns whether a cluster's absent record was lost, for example by a manual deletion. That is
   * the case if the journal has entries and does not end with the cluster's destruction. If the
   * journal is empty because its entries have expired, a heartbeat from a node that has a plan
   * proves that the cluster existed.
   */
  private boolean isRecordUnexpectedlyMissing(String cluster, Trigger trigger) {
    try {
      List<JournalEntry> newestEntries = ports.journal().newest(cluster, 1);
      return newestEntries.isEmpty()
          ? trigger == Trigger.BEAT
          : !(newestEntries.getLast().details() instanceof ClusterEvent.ClusterDestroyed);
    } catch (CloudUnavailableException _) {
      // If the journal is unreadable, do not report the record as lost. The next evaluation checks
      // again. This delay is harmless, because the cloud alarm for a lost record needs several
      // reports anyway.
      return false;
    }
  }

  private Outcome runRoundsUntilDone(String cluster, EvaluationRun evaluationRun) {
    while (true) {
      switch (ports.store().read(cluster)) {
        case Reading.Absent _ -> {
          return new Outcome.NoCluster();
        }
        case Reading.Unreadable unreadable -> {
          return new Outcome.Unavailable(unreadable.detail());
        }
        case Reading.Found found -> {
          Outcome outcome = evaluationRun.runRound(found);
          if (outcome != null) {
            return outcome;
          }
        }
      }
    }
  }
}
