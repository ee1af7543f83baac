package dev.handoff.simulation.invariant;

import dev.handoff.events.ClusterEvent;
import dev.handoff.simulation.fault.FaultKind;
import java.util.EnumMap;
import java.util.Map;

/** Counts the events of a simulation. */
public final class RunStatistics {

  private final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
  private final Map<Excuse, Long> excuses = new EnumMap<>(Excuse.class);
  private final Map<OutageCause, LostTime> lost = new EnumMap<>(OutageCause.class);
  private long evaluations;
  private long killed;
  private long commits;
  private long calls;
  private long failovers;
  private long alerts;
  private long pages;
  private long falsePages;

  void see(Fact fact) {
    switch (fact) {
      case Fact.FaultBegan began -> faults.merge(began.fault().kind(), 1L, Long::sum);
      case Fact.FunctionBegan _ -> evaluations++;
      case Fact.FunctionEnded ended -> killed += ended.strange() ? 1 : 0;
      case Fact.Committed committed -> {
        commits++;
        failovers +=
            committed.entries().stream()
                .filter(e -> e.details() instanceof ClusterEvent.OwnerChanged)
                .count();
      }
      case Fact.MoveRequested _, Fact.FallbackRequested _ -> calls++;
      case Fact.Received _ -> alerts++;
      case Fact.FaultEnded _,
          Fact.Healed _,
          Fact.Restored _,
          Fact.Removed _,
          Fact.Ordered _,
          Fact.Undelivered _,
          Fact.Scaled _,
          Fact.Abandoned _,
          Fact.PowerOffRequested _,
          Fact.Led _,
          Fact.ServiceChanged _,
          Fact.StopBegun _,
          Fact.MachineLogged _,
          Fact.Appended _,
          Fact.OutageBegan _,
          Fact.CheckedFromOutside _,
          Fact.BackupNotReached _,
          Fact.DryRunFailed _,
          Fact.Unanswered _,
          Fact.OutageEnded _,
          Fact.Commanded _,
          Fact.Answered _,
          Fact.Granted _ -> {}
    }
  }

  void excused(Excuse excuse) {
    excuses.merge(excuse, 1L, Long::sum);
  }

  /** Counts time in which a client was not served. */
  public void lose(OutageCause cause, LostTime time) {
    lost.merge(cause, time, LostTime::plus);
  }

  /** Returns what clients have lost in the outages of one cause. */
  public LostTime lost(OutageCause cause) {
    return lost.getOrDefault(cause, LostTime.NONE);
  }

  /** Returns what clients have lost in all outages. */
  public LostTime lost() {
    return lost.values().stream().reduce(LostTime.NONE, LostTime::plus);
  }

  /** Adds the counts of another tally. */
  public void add(RunStatistics other) {
    other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    other.excuses.forEach((excuse, count) -> excuses.merge(excuse, count, Long::sum));
    other.lost.forEach(this::lose);
    evaluations += other.evaluations;
    killed += other.killed;
    commits += other.commits;
    calls += other.calls;
    failovers += other.failovers;
    alerts += other.alerts;
    pages += other.pages;
    falsePages += other.falsePages;
  }

  public Map<FaultKind, Long> faults() {
    return faults;
  }

  /** Returns the number of faults of all kinds. */
  public long faultCount() {
    return faults.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns how often a checker accepted something only because of this exception. */
  public long excuses(Excuse excuse) {
    return excuses.getOrDefault(excuse, 0L);
  }

  public long evaluations() {
    return evaluations;
  }

  /** Returns the number of functions that did not complete. */
  public long killed() {
    return killed;
  }

  public long commits() {
    return commits;
  }

  /** Calls to move an address. */
  public long calls() {
    return calls;
  }

  /** Returns the number of completed handovers. */
  public long failovers() {
    return failovers;
  }

  public long alerts() {
    return alerts;
  }

  /** Counts an alert {@code group-down}; it is false if a node served the group's clients. */
  public void paged(boolean falsely) {
    pages++;
    falsePages += falsely ? 1 : 0;
  }

  public long pages() {
    return pages;
  }

  public long falsePages() {
    return falsePages;
  }
}
