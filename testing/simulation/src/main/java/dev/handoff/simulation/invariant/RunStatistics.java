package dev.handoff.simulation.invariant;

import dev.handoff.events.ClusterEvent;
import dev.handoff.simulation.fault.FaultKind;
import java.util.EnumMap;
import java.util.Map;

/**
 * The counts that {@code handoff chaos} prints in its summary: faults, evaluations, handovers,
 * alerts, downtime, and the excuses that the checkers allowed.
 */
public final class RunStatistics {

  private final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
  private final Map<Excuse, Long> excuses = new EnumMap<>(Excuse.class);
  private final Map<OutageCause, LostTime> downtimeByCause = new EnumMap<>(OutageCause.class);
  private long evaluations;
  private long abortedInvocations;
  private long commits;
  private long addressMoveCalls;
  private long completedHandovers;
  private long alerts;
  private long pages;
  private long falsePages;

  void countFact(Fact fact) {
    switch (fact) {
      case Fact.FaultBegan began -> faults.merge(began.fault().kind(), 1L, Long::sum);
      case Fact.FunctionBegan _ -> evaluations++;
      case Fact.FunctionEnded ended -> abortedInvocations += ended.abnormal() ? 1 : 0;
      case Fact.Committed committed -> {
        commits++;
        completedHandovers +=
            committed.entries().stream()
                .filter(entry -> entry.details() instanceof ClusterEvent.OwnerChanged)
                .count();
      }
      case Fact.MoveRequested _, Fact.FallbackRequested _ -> addressMoveCalls++;
      case Fact.Received _ -> alerts++;
      case Fact.FaultEnded _,
          Fact.FaultsStopped _,
          Fact.RecordRestored _,
          Fact.RecordDeleted _,
          Fact.OrdersStored _,
          Fact.AlertNotAccepted _,
          Fact.PoolScaled _,
          Fact.MemberAbandoned _,
          Fact.PowerOffRequested _,
          Fact.Led _,
          Fact.ServiceChanged _,
          Fact.StopBegun _,
          Fact.MachineLogged _,
          Fact.Appended _,
          Fact.OutageBegan _,
          Fact.OutsideCheckRan _,
          Fact.BackupFailedOutsideCheck _,
          Fact.DryRunFailed _,
          Fact.RequestUnanswered _,
          Fact.OutageEnded _,
          Fact.ReportRead _,
          Fact.CommandSent _,
          Fact.CommandAnswered _,
          Fact.CommandSucceeded _ -> {}
    }
  }

  void countExcuse(Excuse excuse) {
    excuses.merge(excuse, 1L, Long::sum);
  }

  /** Adds downtime of a client to the total for its cause. */
  public void addDowntime(OutageCause cause, LostTime time) {
    downtimeByCause.merge(cause, time, LostTime::plus);
  }

  /** Returns the downtime of all outages that had this cause. */
  public LostTime downtime(OutageCause cause) {
    return downtimeByCause.getOrDefault(cause, LostTime.NONE);
  }

  /** Returns the downtime of all outages. */
  public LostTime downtime() {
    return downtimeByCause.values().stream().reduce(LostTime.NONE, LostTime::plus);
  }

  /** Adds the counts of another simulation to these counts. */
  public void add(RunStatistics other) {
    other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    other.excuses.forEach((excuse, count) -> excuses.merge(excuse, count, Long::sum));
    other.downtimeByCause.forEach(this::addDowntime);
    evaluations += other.evaluations;
    abortedInvocations += other.abortedInvocations;
    commits += other.commits;
    addressMoveCalls += other.addressMoveCalls;
    completedHandovers += other.completedHandovers;
    alerts += other.alerts;
    pages += other.pages;
    falsePages += other.falsePages;
  }

  public Map<FaultKind, Long> faults() {
    return faults;
  }

  /** Returns the number of injected faults of all kinds. */
  public long faultCount() {
    return faults.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns how often a checker accepted something only because of this excuse. */
  public long excuses(Excuse excuse) {
    return excuses.getOrDefault(excuse, 0L);
  }

  public long evaluations() {
    return evaluations;
  }

  /** Returns the number of controller invocations that did not end normally. */
  public long abortedInvocations() {
    return abortedInvocations;
  }

  public long commits() {
    return commits;
  }

  /**
   * Returns the number of cloud calls to move an address, including moves to a fallback gateway.
   */
  public long addressMoveCalls() {
    return addressMoveCalls;
  }

  /** Returns the number of completed handovers, including switchovers and first starts. */
  public long completedHandovers() {
    return completedHandovers;
  }

  public long alerts() {
    return alerts;
  }

  /**
   * Counts a delivered {@code group-down} alert.
   *
   * @param wasFalseAlarm whether the group's clients were in fact being served
   */
  public void countPage(boolean wasFalseAlarm) {
    pages++;
    falsePages += wasFalseAlarm ? 1 : 0;
  }

  public long pages() {
    return pages;
  }

  public long falsePages() {
    return falsePages;
  }
}
