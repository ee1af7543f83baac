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
  private final PlanCache plans;

  public Evaluation(Ports ports) {
    this(ports, new PlanCache());
  }

  /**
   * Prepares evaluations.
   *
   * @param plans the plans that earlier evaluations have computed
   */
  public Evaluation(Ports ports, PlanCache plans) {
    this.ports = ports;
    this.plans = plans;
  }

  /**
   * Runs one evaluation; takes at most {@link EvaluationRun#TIME_BUDGET} plus the time of the calls
   * under way.
   */
  public Outcome run(String cluster, Trigger trigger) {
    long startNanos = ports.time().nanos();
    List<String> problems = new ArrayList<>();
    Trigger roundTrigger = trigger == Trigger.FIRST_BEAT ? Trigger.BEAT : trigger;
    Outcome outcome =
        runRoundsUntilDone(
            cluster,
            new EvaluationRun(ports, plans, cluster, roundTrigger, startNanos, problems, null));
    if (outcome instanceof Outcome.NoCluster && isRecordUnexpectedlyMissing(cluster, trigger)) {
      return new Outcome.RecordMissing(cluster);
    }
    if (!(outcome instanceof Outcome.Evaluated evaluated)
        || evaluated.decision() == null
        || evaluated.record().isRestoredFromBackup()
        || evaluated.record().spec().pools().isEmpty()) {
      return outcome;
    }
    // The pools come last: their listing fails while a zone is down, and no failover waits for it.
    PoolUpkeep pools = new PoolUpkeep(ports, evaluated.decision(), problems);
    return pools.run(trigger)
        ? runRoundsUntilDone(
            cluster,
            new EvaluationRun(
                ports, plans, cluster, roundTrigger, startNanos, problems, pools.listedInstances()))
        : new Outcome.Evaluated(
            evaluated.record(), evaluated.decision(), problems, evaluated.serving());
  }

  /**
   * Whether a cluster without a record should have one: somebody has deleted it by hand. The
   * journal shows that, and after its entries have expired, the beat of a node that has a plan.
   */
  private boolean isRecordUnexpectedlyMissing(String cluster, Trigger trigger) {
    try {
      List<JournalEntry> newestEntries = ports.journal().newest(cluster, 1);
      return newestEntries.isEmpty()
          ? trigger == Trigger.BEAT
          : !(newestEntries.getLast().details() instanceof ClusterEvent.ClusterDestroyed);
    } catch (CloudUnavailableException _) {
      return false; // The alarm needs several evaluations anyway, and the next one asks again.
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
