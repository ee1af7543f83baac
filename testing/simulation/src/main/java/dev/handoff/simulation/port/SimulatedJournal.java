package dev.handoff.simulation.port;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.JournalEntry;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.util.ArrayList;
import java.util.List;

/** The journal as a function sees it: some of several entries may arrive, and replies get lost. */
final class SimulatedJournal implements Journal {

  private final Invocation function;

  SimulatedJournal(Invocation function) {
    this.function = function;
  }

  @Override
  public List<JournalEntry> append(List<JournalEntry> entries) {
    SimulatedStore.enter(function, "append");
    List<JournalEntry> added = new ArrayList<>();
    for (JournalEntry entry : entries) {
      if (function.strikes(FaultKind.JOURNAL_DOWN)) {
        throw unavailable();
      }
      if (function.cloud().journal(entry.cluster()).add(entry)) {
        added.add(entry);
        function.cloud().history().emit(new Fact.Appended(entry.cluster(), entry));
      }
    }
    if (function.strikes(FaultKind.JOURNAL_DOWN)) {
      throw unavailable();
    }
    SimulatedStore.leave(function, "append");
    return added;
  }

  @Override
  public JournalPage read(String cluster, JournalQuery query) {
    SimulatedStore.enter(function, "newest");
    if (function.strikes(FaultKind.JOURNAL_DOWN)) {
      throw unavailable();
    }
    JournalPage newest = query.selectFrom(List.copyOf(function.cloud().journal(cluster)));
    SimulatedStore.leave(function, "newest");
    return newest;
  }

  private static CloudUnavailableException unavailable() {
    return new CloudUnavailableException(
        "simulated: the journal does not answer", new IllegalStateException());
  }
}
