package dev.handoff.simulation.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.simulation.replay.Occurrence.Absence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The events that are extracted from a journal. */
class RecordedHistoryTest {

  private static final Duration FIRST = Duration.ofMinutes(10);
  private static final Duration SECOND = Duration.ofMinutes(20);

  @Test
  void aNodeIsGoneFromTheBeginningOfItsSilence() {
    RecordedHistory past =
        new JournalBuilder()
            .emit(FIRST, new ClusterEvent.NodeSilent("node-a", Duration.ofSeconds(9)))
            .past();

    assertEquals(
        List.of(
            new Occurrence.NodeGoes(
                JournalBuilder.after(FIRST.minusSeconds(9)), "node-a", Absence.OFF)),
        past.occurrences());
  }

  @Test
  void shortSilenceIsANetworkCutByDefault() {
    JournalBuilder reported =
        new JournalBuilder()
            .emit(FIRST, new ClusterEvent.NodeSilent("node-a", Duration.ofSeconds(9)))
            .emit(FIRST.plusSeconds(20), new ClusterEvent.NodeReturned("node-a"));

    assertEquals(Absence.CUT, absence(RecordedHistory.of(reported.entries(), Silence.AUTO)));
    assertEquals(Absence.OFF, absence(RecordedHistory.of(reported.entries(), Silence.OFF)));
  }

  @Test
  void longSilenceIsAPowerLossByDefault() {
    JournalBuilder reported =
        new JournalBuilder()
            .emit(FIRST, new ClusterEvent.NodeSilent("node-a", Duration.ofSeconds(9)))
            .emit(SECOND, new ClusterEvent.NodeReturned("node-a"));

    assertEquals(Absence.OFF, absence(RecordedHistory.of(reported.entries(), Silence.AUTO)));
    assertEquals(Absence.CUT, absence(RecordedHistory.of(reported.entries(), Silence.CUT)));
  }

  private static Absence absence(RecordedHistory past) {
    return past.occurrences().stream()
        .filter(Occurrence.NodeGoes.class::isInstance)
        .map(Occurrence.NodeGoes.class::cast)
        .findFirst()
        .orElseThrow()
        .absence();
  }

  @Test
  void aNodeThatReturnsWithoutHavingGoneHasRebooted() {
    RecordedHistory past =
        new JournalBuilder().created().emit(FIRST, new ClusterEvent.NodeReturned("node-a")).past();

    assertEquals(
        new Occurrence.NodeReboots(JournalBuilder.after(FIRST), "node-a"),
        past.occurrences().getLast());
  }

  @Test
  void controllerActionsAreNotOccurrences() {
    RecordedHistory past =
        new JournalBuilder()
            .changed(FIRST, "node-b", "node-a", new Cause.BetterNode("node-a"))
            .past();

    assertEquals(List.of(), past.occurrences());
    assertEquals(Map.of("web", "node-b"), past.owners());
  }

  @Test
  void commandsAreOccurrencesButASpecIsNot() {
    OperatorCommand standby = new OperatorCommand.Standby("node-a");
    RecordedHistory past =
        new JournalBuilder()
            .asked(FIRST, standby)
            .emit(SECOND, new ClusterEvent.SpecApplied(List.of("group web changed")))
            .past();

    assertEquals(
        List.of(new Occurrence.Commanded(JournalBuilder.after(FIRST), standby)),
        past.occurrences());
    assertTrue(past.gaps().toString().contains("the spec was changed at"), past.gaps()::toString);
  }

  @Test
  void failedStartCountsOnceAndLastsUntilTheCleanup() {
    RecordedHistory past =
        new JournalBuilder()
            .emit(
                FIRST,
                new ClusterEvent.ResourceFailed(
                    "httpd", "node-b", (int) ResourceReport.FATAL, 2, "exited with 1"))
            .emit(
                FIRST.plusSeconds(1), new ClusterEvent.StartFailed("web", "node-b", 3, "no start"))
            .asked(SECOND, new OperatorCommand.Cleanup("web", "node-b"))
            .past();

    assertEquals(
        new Occurrence.StartFails(
            JournalBuilder.after(FIRST).minusMillis(1),
            "httpd",
            "node-b",
            JournalBuilder.after(SECOND)),
        past.occurrences().getFirst());
    assertEquals(2, past.occurrences().size());
  }

  @Test
  void onlyEntriesSinceTheLastCreationAreReplayed() {
    RecordedHistory past =
        new JournalBuilder()
            .created()
            .emit(
                FIRST, new ClusterEvent.ClusterDestroyed(new DeletionPolicy.Keep(), Map.of(), null))
            .emit(SECOND, ClusterEvent.SpecApplied.creation(null))
            .past();

    assertEquals(1, past.entries().size());
    assertTrue(past.created());
    assertTrue(past.gaps().toString().contains("destroyed and recreated"));
  }

  @Test
  void aFilteredJournalIsNoticed() {
    JournalBuilder reported = new JournalBuilder().created();
    reported.entries().remove(1);

    assertTrue(
        reported
            .past()
            .gaps()
            .contains("entries 2 to 2 of the journal are missing: was it exported with a filter?"),
        reported.past().gaps()::toString);
  }

  @Test
  void failuresFromBeforeTheJournalAreNotMadeUp() {
    RecordedHistory past = new JournalBuilder().fails(FIRST, "node-a", 2).past();

    assertEquals(1, past.occurrences().size());
    assertTrue(
        past.gaps().getFirst().startsWith("httpd had failed on node-a before the journal begins"),
        past.gaps()::toString);
  }

  @Test
  void nodesOfANewClusterAreOffUntilTheyReport() {
    RecordedHistory past = new JournalBuilder().created().past();

    assertEquals(Set.of("node-a", "node-b"), past.absent());
  }

  @Test
  void emptyJournalIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> RecordedHistory.of(List.of(), Silence.AUTO));
  }
}
