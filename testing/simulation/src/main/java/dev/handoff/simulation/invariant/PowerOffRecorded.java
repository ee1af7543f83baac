package dev.handoff.simulation.invariant;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.NodePoweredOff;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks invariant 20: each power-off that the cloud has accepted gets one entry in the journal,
 * however often the call is repeated.
 */
final class PowerOffRecorded implements Invariant {

  /** The nodes with a call that has no entry yet. */
  private final Set<String> unrecorded = new HashSet<>();

  /** For each node, the last boot that had sent a heartbeat at its latest call. */
  private final Map<String, String> bootOfLastCall = new HashMap<>();

  /** For each node, the last boot that had sent a heartbeat at its latest entry. */
  private final Map<String, String> bootOfLastEntry = new HashMap<>();

  /** For each node, its latest boot at its latest entry, whether or not it had sent a heartbeat. */
  private final Map<String, String> realBootOfLastEntry = new HashMap<>();

  /** The nodes that have had a call since their latest entry, or since the beginning. */
  private final Set<String> called = new HashSet<>();

  @Override
  public String name() {
    return "power-off-recorded";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.PowerOffRequested(_, String node, _) -> {
        String boot = truth.node(node).storedBeatBoot();
        if (!boot.equals(bootOfLastEntry.get(node))) {
          unrecorded.add(node);
          called.add(node);
        } else if (!truth.node(node).currentBoot().equals(realBootOfLastEntry.get(node))) {
          // The call ends a boot that nobody has heard of. An entry is true, but not promised.
          called.add(node);
        }
        bootOfLastCall.put(node, boot);
      }
      case Fact.Committed commit when commit.createsRecord() -> forget(violations);
      case Fact.RecordRestored _, Fact.RecordDeleted _ -> forget(violations);
      case Fact.Committed commit -> {
        for (ClusterEvent event : commit.events()) {
          if (event instanceof NodePoweredOff off) {
            checkEntry(off, truth, violations);
          }
        }
      }
      default -> {}
    }
  }

  private void checkEntry(NodePoweredOff entry, GroundTruth truth, Violations violations) {
    String node = entry.node();
    if (!called.remove(node) && !entry.unconfirmed() && bootOfLastEntry.containsKey(node)) {
      if (truth.wasControllerClockWrongSince(
          violations.nowNanos() - GroundTruth.MAX_CONTROLLER_LAG.toNanos())) {
        violations.excuse(Excuse.FORGOTTEN_EARLY);
      } else {
        violations.report("a second entry for one power-off: " + entry.describe());
      }
    } else if (!entry.unconfirmed() && !bootOfLastCall.containsKey(node)) {
      violations.report("an entry without a call: " + entry.describe());
    }
    if (!unrecorded.remove(node) && entry.unconfirmed()) {
      // The cloud has accepted no call yet, so a later one is a power-off of its own.
      called.add(node);
    }
    bootOfLastEntry.put(node, truth.node(node).storedBeatBoot());
    realBootOfLastEntry.put(node, truth.node(node).currentBoot());
  }

  /** A record that replaces another knows nothing of its calls, so it may repeat an entry. */
  private void forget(Violations violations) {
    unrecorded.forEach(_ -> violations.excuse(Excuse.REPLACED_RECORD));
    unrecorded.clear();
    called.addAll(bootOfLastEntry.keySet());
  }

  @Override
  public boolean hasPending() {
    return !unrecorded.isEmpty();
  }

  @Override
  public void end(GroundTruth truth, Violations violations) {
    unrecorded.forEach(node -> violations.report("the power-off of " + node + " has no entry"));
  }
}
