package dev.handoff.simulation.replay;

import dev.handoff.events.JournalEntry;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;

/** Collects the journal of a simulation as it is written. */
final class JournalRecorder implements Invariant {

  private final List<JournalEntry> entries = new ArrayList<>();

  @Override
  public String name() {
    return "chronicle";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    if (fact instanceof Fact.Appended appended) {
      entries.add(appended.entry());
    }
  }

  List<JournalEntry> entries() {
    return List.copyOf(entries);
  }
}
