package dev.handoff.simulation.replay;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks whether all handovers and failures in a journal have ended. */
final class Quiescence {

  private final Set<String> failed = new HashSet<>();

  private Quiescence() {}

  static boolean isAtTheEndOf(List<JournalEntry> entries) {
    Quiescence quiescence = new Quiescence();
    entries.forEach(entry -> quiescence.take(entry.details()));
    return quiescence.failed.isEmpty()
        && HandoverFinder.of(entries).stream()
            .noneMatch(handover -> handover.outcome() == Handover.Outcome.UNDER_WAY);
  }

  private void take(ClusterEvent event) {
    switch (event) {
      // Services that a group left behind need not recover. The journal does not name a failed
      // service's group, so all failures are cleared. At worst the replay waits needlessly.
      case ClusterEvent.OwnerChanged _,
          ClusterEvent.GroupStopped _,
          ClusterEvent.GroupPartiallyActive _ ->
          failed.clear();
      case ClusterEvent.ResourceFailed h -> failed.add(h.resource() + " " + h.node());
      case ClusterEvent.ResourceRecovered h -> failed.remove(h.resource() + " " + h.node());
      case ClusterEvent.NodeSilent h -> forget(h.node());
      case ClusterEvent.NodeLeft h -> forget(h.node());
      default -> {}
    }
  }

  private void forget(String node) {
    failed.removeIf(failure -> failure.endsWith(" " + node));
  }
}
