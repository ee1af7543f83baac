package dev.handoff.simulation.replay;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks whether all handovers and failures in a journal have ended. */
final class Quiescence {

  private final Set<String> moving = new HashSet<>();
  private final Set<String> failed = new HashSet<>();

  private Quiescence() {}

  static boolean isAtTheEndOf(List<JournalEntry> entries) {
    Quiescence order = new Quiescence();
    entries.forEach(entry -> order.take(entry.details()));
    return order.moving.isEmpty() && order.failed.isEmpty();
  }

  private void take(ClusterEvent event) {
    switch (event) {
      case ClusterEvent.HandoverBegun h -> moving.add(h.group());
      case ClusterEvent.OwnerChanged h -> ended(h.group());
      case ClusterEvent.GroupStopped h -> ended(h.group());
      case ClusterEvent.GroupPartiallyActive h -> ended(h.group());
      case ClusterEvent.ResourceFailed h -> failed.add(h.resource() + " " + h.node());
      case ClusterEvent.ResourceRecovered h -> failed.remove(h.resource() + " " + h.node());
      case ClusterEvent.NodeSilent h -> forget(h.node());
      case ClusterEvent.NodeLeft h -> forget(h.node());
      default -> {}
    }
  }

  /**
   * Services that a group left behind need not recover. The journal does not name a failed
   * service's group, so all failures are cleared. At worst the replay waits needlessly.
   */
  private void ended(String group) {
    moving.remove(group);
    failed.clear();
  }

  private void forget(String node) {
    failed.removeIf(failure -> failure.endsWith(" " + node));
  }
}
