package dev.handoff.simulation.replay;

import dev.handoff.events.spec.SortedCopy;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The totals of a journal.
 *
 * @param moves how often a group changed its owner
 * @param restarts services that were started again where they had failed
 * @param unserved the unwanted downtime of each group: from when its service failed, its node was
 *     lost, or it was taken away, until it was served again. Groups without downtime are omitted
 * @param down groups that are not served at the end
 */
public record ReplayTotals(
    int moves, int restarts, Map<String, Duration> unserved, Set<String> down) {

  public ReplayTotals {
    unserved = SortedCopy.of(unserved);
    down = Collections.unmodifiableSortedSet(new TreeSet<>(down));
  }

  /** Returns the total downtime of all groups. */
  public Duration allUnserved() {
    return unserved.values().stream().reduce(Duration.ZERO, Duration::plus);
  }
}
