package dev.handoff.controller.history;

import dev.handoff.controller.history.Handover.Outcome;
import dev.handoff.controller.history.Handover.Timing;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.HandoverBegun;
import dev.handoff.events.JournalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the handovers in a journal. */
public final class HandoverFinder {

  private final List<Handover> handovers = new ArrayList<>();

  /** The decisions of the handovers whose end has not been read yet, by group name. */
  private final Map<String, Decision> openByGroup = new LinkedHashMap<>();

  private record Decision(JournalEntry entry, HandoverBegun begun) {}

  private HandoverFinder() {}

  /**
   * Returns the handovers in the given journal entries, in the order in which they were decided.
   * Skips a handover that started before the first entry.
   *
   * @param entries the journal entries, oldest first
   */
  public static List<Handover> findAll(List<JournalEntry> entries) {
    HandoverFinder finder = new HandoverFinder();
    entries.forEach(finder::processEntry);
    finder
        .openByGroup
        .values()
        .forEach(decision -> finder.addHandover(decision, null, Outcome.UNDER_WAY, null));
    return finder.handovers.stream().sorted(Comparator.comparingLong(Handover::entry)).toList();
  }

  /**
   * Returns the latest failover that matches the group and the epoch. If no failover matches,
   * returns the latest matching handover of any kind, or empty if there is none.
   *
   * @param group the group to match, or null to match any group
   * @param epoch the epoch to match, or null to match any epoch
   */
  public static Optional<Handover> findLatest(
      List<Handover> all, @Nullable String group, @Nullable Long epoch) {
    List<Handover> matching =
        all.stream()
            .filter(handover -> group == null || handover.group().equals(group))
            .filter(handover -> epoch == null || handover.epoch() == epoch)
            .toList()
            .reversed();
    return matching.stream()
        .filter(Handover::isFailover)
        .findFirst()
        .or(() -> matching.stream().findFirst());
  }

  private void processEntry(JournalEntry entry) {
    switch (entry.details()) {
      case HandoverBegun begun -> {
        Decision previous = openByGroup.put(begun.group(), new Decision(entry, begun));
        if (previous != null) {
          addHandover(previous, entry, Outcome.OVERTAKEN, null);
        }
      }
      case ClusterEvent.OwnerChanged changed ->
          closeOpenHandover(changed.group(), changed.epoch(), entry, Outcome.MOVED, changed);
      case ClusterEvent.GroupStopped stopped ->
          closeOpenHandover(stopped.group(), stopped.epoch(), entry, Outcome.STOPPED, null);
      case ClusterEvent.GroupPartiallyActive part ->
          closeOpenHandover(part.group(), part.epoch(), entry, Outcome.INCOMPLETE, null);
      case ClusterEvent.StartFailed failed ->
          closeOpenHandover(failed.group(), failed.epoch(), entry, Outcome.START_FAILED, null);
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ClusterDestroyed _,
          ClusterEvent.NodeReturned _,
          ClusterEvent.NodeUnreachable _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.RetryBegun _,
          ClusterEvent.NodePoweredOff _,
          ClusterEvent.OutageEnded _,
          ClusterEvent.UnknownTimeEnded _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.NodeShutDown _,
          ClusterEvent.ResourceFailed _,
          ClusterEvent.ResourceRecovered _,
          ClusterEvent.ResourceKilled _,
          ClusterEvent.WarningRaised _,
          ClusterEvent.WarningCleared _,
          ClusterEvent.UnknownEvent _,
          ClusterEvent.FallbackBegun _,
          ClusterEvent.FallbackEnded _,
          ClusterEvent.MemberChanged _,
          ClusterEvent.ConstraintExpiring _,
          ClusterEvent.AddressMoveRefused _,
          ClusterEvent.DriftFound _,
          ClusterEvent.Held _,
          ClusterEvent.HoldEnded _ -> {}
    }
  }

  private void closeOpenHandover(
      String group,
      long epoch,
      JournalEntry entry,
      Outcome outcome,
      ClusterEvent.@Nullable OwnerChanged ownerChange) {
    Decision decision = openByGroup.get(group);
    if (decision != null && decision.begun().epoch() <= epoch) {
      openByGroup.remove(group);
      addHandover(decision, entry, outcome, ownerChange);
    }
  }

  private void addHandover(
      Decision decision,
      @Nullable JournalEntry endEntry,
      Outcome outcome,
      ClusterEvent.@Nullable OwnerChanged ownerChange) {
    HandoverBegun begun = decision.begun();
    handovers.add(
        new Handover(
            begun.group(),
            begun.epoch(),
            decision.entry().number(),
            begun.from(),
            begun.to(),
            begun.cause(),
            decision.entry().at(),
            endEntry == null ? null : endEntry.at(),
            outcome,
            ownerChange == null ? List.of() : ownerChange.addresses(),
            ownerChange == null || endEntry == null ? null : Timing.of(endEntry, ownerChange)));
  }
}
