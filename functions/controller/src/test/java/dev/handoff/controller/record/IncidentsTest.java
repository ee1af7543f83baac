package dev.handoff.controller.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Samples;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How events are grouped into incidents, and when incidents are dropped. */
class IncidentsTest {

  private static final ClusterEvent BEGUN =
      new ClusterEvent.HandoverBegun("front", "n1", "n2", 4, new Cause.NodeLeft("n1"));
  private static final ClusterEvent STUCK =
      new ClusterEvent.AddressMoveRefused("front", "eip", "node-b", "no");
  private static final ClusterEvent MOVED =
      new ClusterEvent.OwnerChanged(
          "front",
          "n1",
          "n2",
          4,
          new Cause.NodeLeft("n1"),
          List.of(),
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO);
  private static final ClusterEvent SILENT =
      new ClusterEvent.NodeSilent("n1", Duration.ofSeconds(4));
  private static final ClusterEvent BACK = new ClusterEvent.NodeReturned("n1");

  private final ClusterRecord record = Samples.record("web", 7);
  private final Instant noon = Samples.NOON;

  private static Incident last(ClusterRecord record) {
    return Objects.requireNonNull(record.outbox().getLast().incident());
  }

  @Test
  void aFailoverIsOneIncidentFromItsBeginningToItsEnd() {
    ClusterRecord begun = record.withEvent(noon, BEGUN);
    ClusterRecord stuck = begun.withEvent(noon.plusSeconds(1), STUCK);
    ClusterRecord moved = stuck.withEvent(noon.plusSeconds(2), MOVED);

    String id = begun.outbox().getLast().id();
    assertEquals(id, last(begun).id());
    assertEquals(id, last(stuck).id());
    assertEquals(id, last(moved).id());
    assertTrue(last(stuck).isOpen());
    assertEquals(noon.plusSeconds(2), last(moved).over());
  }

  @Test
  void earlyRecurrenceIsANewIncidentAndContinuesTheCount() {
    ClusterRecord once = record.withEvent(noon, SILENT).withEvent(noon.plusSeconds(9), BACK);
    ClusterRecord twice = once.withEvent(noon.plusSeconds(60), SILENT);

    assertEquals(2, last(twice).times());
    assertEquals(twice.outbox().getLast().id(), last(twice).id());
  }

  @Test
  void lateRecurrenceRestartsTheCount() {
    ClusterRecord once = record.withEvent(noon, SILENT).withEvent(noon.plusSeconds(9), BACK);

    ClusterRecord later = once.withEvent(noon.plus(Incident.QUIET).plusSeconds(9), SILENT);

    assertEquals(1, last(later).times());
  }

  @Test
  void manualMoveDoesNotCountAsARecurrence() {
    ClusterEvent asked =
        new ClusterEvent.HandoverBegun("front", "n1", "n2", 4, new Cause.Operator("move front n2"));

    ClusterRecord moved = record.withEvent(noon, asked).withEvent(noon.plusSeconds(1), MOVED);

    assertEquals(1, last(moved.withEvent(noon.plusSeconds(2), BEGUN)).times());
  }

  @Test
  void resolutionWithoutABeginningHasNoIncident() {
    assertNull(record.withEvent(noon, BACK).outbox().getLast().incident());
  }

  @Test
  void incidentIsDroppedWhenItsSubjectLeavesTheSpec() {
    ClusterRecord silent = record.withEvent(noon, SILENT);

    ClusterRecord without =
        silent.withSpec(
            silent.spec().with(silent.spec().nodes().subList(1, 2), silent.spec().groups()));

    assertEquals(List.of(), without.withEvent(noon, BACK).incidents());
  }

  @Test
  void theRecordStaysSmallWhateverGoesWrong() {
    List<OperatorConstraint> bans =
        IntStream.range(0, 500)
            .mapToObj(i ->
                new OperatorConstraint(
                    "front", "n1", OperatorConstraint.Kind.BAN, noon.plusSeconds(i)))
            .toList();
    ClusterRecord grown = record.withConstraints(bans);
    for (OperatorConstraint ban : bans) {
      Instant until = Objects.requireNonNull(ban.until());
      grown =
          grown.withEvent(
              noon, new ClusterEvent.ConstraintExpiring("front", "n1", true, until, null));
    }

    assertEquals(100, grown.incidents().size());
  }
}
