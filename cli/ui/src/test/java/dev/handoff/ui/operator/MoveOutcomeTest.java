package dev.handoff.ui.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Cause;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SampleViews;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The controller has granted {@code standby a}, and has ordered that node to stop the group. */
class MoveOutcomeTest {
  private static final Instant NOON = SampleViews.NOON;
  private static final String GROUP = SampleViews.SPEC.groups().getFirst().name();
  private static final Phase.Handover SWITCHOVER =
      Phase.Handover.start("a", new Cause.NodeStandby("a"), NOON, Duration.ZERO).withDeadline(NOON);
  private static final ClusterRecord STOPPING = record("b", new Phase.Releasing(SWITCHOVER, NOON));

  private final Deque<ClusterRecord> records = new ArrayDeque<>(List.of(STOPPING));

  static List<OperatorCommand> commands() {
    return List.of(
        TestRecords.standby("a"),
        TestRecords.ban(GROUP, "a", null),
        TestRecords.move(GROUP, "b", null),
        TestRecords.move(GROUP, null, null));
  }

  @Test
  void anAgreedStopIsASuccess() throws ClusterClientException {
    records.add(STOPPING.withGroup(GROUP, Assignment.NONE.withEpoch(2)));

    await(new OperatorCommand.Standby("a", true));
  }

  @Test
  void aMoveFailsIfTheGroupEndsUpOnAnotherNode() {
    records.add(record("c", new Phase.Settled()));

    assertThrows(ClusterClientException.class, () -> await(TestRecords.move(GROUP, "b", null)));
  }

  @Test
  void theErrorOfAStandbyThatWasRolledBackSaysThatItIsWithdrawn() {
    records.add(onProbation("a", failedOnB()));

    assertEquals(
        "the switchover of web was rolled back to a, because httpd failed on b. Fix that, run 'handoff cleanup web', and repeat the command. The standby of a is withdrawn, so do not shut a down",
        assertThrows(ClusterClientException.class, this::await).getMessage());
  }

  private static ClusterRecord onProbation(String owner, Probation probation) {
    ClusterRecord record = record(owner, new Phase.Settled());
    return record.withGroup(GROUP, record.group(GROUP).withProbation(probation));
  }

  private static Probation failedOnB() {
    return Probation.of("a", NOON)
        .withFailedOn("b")
        .withFailure("httpd failed on b")
        .withOver(true);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void waitsForTheEndOfTheProbation(OperatorCommand command) throws ClusterClientException {
    records.add(onProbation("b", Probation.of("a", NOON)));
    records.add(record("b", new Phase.Settled()));
    records.add(record("b", new Phase.Settled()));

    await(command);

    assertEquals(1, records.size());
  }

  @Test
  void aMoveFailsAndNamesTheNodeThatServesInsteadOfItsTarget() {
    records.add(onProbation("c", failedOnB()));

    assertEquals(
        "c serves " + GROUP + ", because httpd failed on b",
        assertThrows(ClusterClientException.class, () -> await(TestRecords.move(GROUP, "b", null)))
            .getMessage());
  }

  @Test
  void standbySucceedsIfASecondSuccessorServes() throws ClusterClientException {
    records.add(onProbation("c", failedOnB()));

    await();
  }

  @Test
  void standbyFailsIfTheGroupHasToStayOnANodeThatHasFailed() {
    records.add(onProbation("b", failedOnB()));

    String why =
        String.valueOf(assertThrows(ClusterClientException.class, this::await).getMessage());

    assertTrue(why.startsWith(GROUP + " may not be served"), why);
  }

  @Test
  void standbyFailsIfMaintenanceInterruptsTheProbation() {
    records.add(onProbation("b", Probation.of("a", NOON)).withMaintenance(true, null));

    assertThrows(ClusterClientException.class, this::await);
  }

  @Test
  void standbyFailsIfItsNodeKeepsAGroupInMaintenance() {
    records.clear();
    records.add(record("a", new Phase.Settled()).withMaintenance(true, null));

    String why =
        String.valueOf(assertThrows(ClusterClientException.class, this::await).getMessage());

    assertTrue(why.startsWith("a still has " + GROUP), why);
  }

  @Test
  void failsIfTheGroupReturns() {
    var pinned =
        RuntimeConstraint.withoutRequester(GROUP, "a", RuntimeConstraint.Kind.PINNED, null);
    records.add(record("a", new Phase.Settled()).withConstraints(List.of(pinned)));

    String why =
        String.valueOf(assertThrows(ClusterClientException.class, this::await).getMessage());

    assertTrue(why.startsWith("a keeps " + GROUP), why);
  }

  @Test
  void doesNotSayThatANodeServesIfTheGroupCannotReturnToIt() {
    var pinned =
        RuntimeConstraint.withoutRequester(GROUP, "a", RuntimeConstraint.Kind.PINNED, null);
    records.add(
        record("b", Phase.Moving.awaitingCall(SWITCHOVER, null, false))
            .withConstraints(List.of(pinned)));

    String why =
        String.valueOf(assertThrows(ClusterClientException.class, this::await).getMessage());

    assertTrue(why.contains("has not returned to a"), why);
  }

  @Test
  void failsIfTheMoveDoesNotFinish() {
    String why =
        String.valueOf(assertThrows(ClusterClientException.class, this::await).getMessage());

    assertTrue(why.contains("has not finished"), why);
  }

  @Test
  void doesNotWaitForAMoveThatTheCommandHasNotCaused() throws ClusterClientException {
    records.add(STOPPING);

    await(TestRecords.standby("c"));

    assertEquals(1, records.size());
  }

  private void await() throws ClusterClientException {
    await(TestRecords.standby("a"));
  }

  private void await(OperatorCommand command) throws ClusterClientException {
    MoveOutcome.await(
        () -> records.size() > 1 ? records.removeFirst() : records.getFirst(),
        command,
        null,
        new VirtualTime(NOON),
        MoveOutcome.NO_LIMIT);
  }

  private static ClusterRecord record(String owner, Phase phase) {
    var group = TestRecords.assignment(2, owner, "boot", phase, null, List.of(), null);
    return Operations.create(SampleViews.SPEC, 1, NOON, null).withGroups(Map.of(GROUP, group));
  }
}
