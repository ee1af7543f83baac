package dev.handoff.simulation.chaos;

import static dev.handoff.simulation.chaos.EverydaySpec.FENCED;
import static dev.handoff.simulation.chaos.EverydaySpec.HAPROXY;
import static dev.handoff.simulation.chaos.EverydaySpec.SIX_GROUPS;
import static dev.handoff.simulation.chaos.RecordedCluster.GROUP;
import static dev.handoff.simulation.chaos.RecordedCluster.play;
import static dev.handoff.simulation.chaos.RecordedCluster.timeOf;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruption.Kind;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent.OutageEnded;
import dev.handoff.events.ClusterEvent.OwnerChanged;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.text.TimeText;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each outage has one entry that runs from its fault, and unknown time is never service. */
class OutageRecordTest {

  @ParameterizedTest
  @EnumSource
  void theReturnOfTheBackupDoesNotResetTheStart(Provider provider) {
    play(
        HAPROXY,
        provider,
        pair -> {
          Runnable startBackup = pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.pass(Duration.ofSeconds(100));
          pair.inject(FaultKind.NODE_CRASH, "node-a");
          pair.pass(ofMinutes(10));

          startBackup.run();
          pair.pass(ofMinutes(6));

          assertEquals(List.of(Kind.UNPLANNED), kinds(pair));
          OutageEnded outage = pair.events(OutageEnded.class).getFirst();
          assertEquals(new Cause.NodeUnreachable("node-a"), outage.cause());
          assertNear(
              timeOf(pair.clientOutages().getFirst().fromNanos()),
              outage.since(),
              pair.tolerance());
          OwnerChanged moved = pair.events(OwnerChanged.class).getLast();
          assertEquals(outage.lasted(), moved.detect().plus(moved.serve()));
          assertMailed(
              pair, "moved node-a -> node-b in " + TimeText.formatDuration(outage.lasted()));
        });
  }

  @ParameterizedTest
  @EnumSource
  void theReturnOfTheOwnerFromAPowerLossOfAllNodesDoesNotResetTheStart(Provider provider) {
    play(
        HAPROXY,
        provider,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");

          pair.suffer(FaultKind.NODE_CRASH, "node-a", ofMinutes(10));

          // On Oracle Cloud, no evaluation runs while all nodes are off.
          assertEquals(List.of(Kind.UNPLANNED), kinds(pair));
          assertNear(
              timeOf(pair.clientOutages().getFirst().fromNanos()),
              pair.interruptions().getFirst().since(),
              provider == Provider.AWS ? pair.tolerance() : pair.tolerance().plusMinutes(1));
        });
  }

  @Test
  void theAllClearAndTheStatusAgreeWithTheEntry() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          Runnable startBackup = pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.inject(FaultKind.NODE_CRASH, "node-a");
          pair.pass(ofMinutes(5));
          var cluster = pair.cluster;
          Instant shown =
              new Serving(cluster.record(), cluster.readings(), Map.of(), cluster.now())
                  .statusOf(cluster.spec().groups().getFirst())
                  .since();
          assertNull(pair.interruptions().getFirst().until());

          startBackup.run();
          pair.pass(ofMinutes(6));

          OutageEnded outage = pair.events(OutageEnded.class).getFirst();
          assertEquals(outage.since(), shown);
          assertMailed(pair, "The outage lasted " + TimeText.formatDuration(outage.lasted()));
        });
  }

  @ParameterizedTest
  @EnumSource
  void anOwnerThatWasOnlyUnheardLeavesUnknownTime(Provider provider) {
    play(
        HAPROXY,
        provider,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.pass(ofMinutes(1));
          Instant cut = pair.cluster.now();

          pair.suffer(FaultKind.CUT, "node-a", ofMinutes(5));

          assertEquals(List.of(Kind.UNKNOWN), kinds(pair));
          assertTrue(!pair.interruptions().getFirst().since().isAfter(cut));
          assertTrue(pair.events(UnknownTimeEnded.class).getFirst().lasted().toMinutes() >= 5);
        });
  }

  @ParameterizedTest
  @CsvSource({"AWS, NODE_FREEZE", "OCI, PARTITION"})
  void aSilenceOfAllNodesBetweenTwoRunsIsUnknownTime(Provider provider, FaultKind fault) {
    play(
        HAPROXY,
        provider,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.pass(ofMinutes(1));

          pair.suffer(fault, "node-a", Duration.ofSeconds(30));

          assertEquals(List.of(Kind.UNKNOWN), kinds(pair));
        });
  }

  @Test
  void aSilenceIsUnknownTimeEvenIfARenameHasBegunAnOutageMeanwhile() {
    play(
        HAPROXY,
        Provider.OCI,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.pass(ofMinutes(1));
          Runnable repair = pair.inject(FaultKind.PARTITION, "node-a");
          pair.pass(Duration.ofSeconds(15));

          pair.cluster.apply(
              HAPROXY.read(
                  StoryCluster.NAME, Provider.OCI, EverydaySpec.Edition.FIRST.withNewName()));
          pair.pass(Duration.ofSeconds(1));
          repair.run();
          pair.pass(ofMinutes(1));

          assertEquals(List.of(Kind.UNKNOWN, Kind.PLANNED), kinds(pair), pair.journal()::toString);
        });
  }

  @Test
  void aSilenceIsUnknownTimeEvenIfAStandbyHasTakenTheGroupMeanwhile() {
    play(
        HAPROXY,
        Provider.OCI,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.pass(ofMinutes(1));
          Runnable repair = pair.inject(FaultKind.PARTITION, "node-a");
          pair.pass(Duration.ofSeconds(15));

          pair.cluster.operate(new OperatorCommand.Standby("node-a", true));
          pair.pass(Duration.ofSeconds(1));
          repair.run();
          pair.pass(ofMinutes(1));
          pair.cluster.operate(new OperatorCommand.Online("node-a"));
          pair.pass(ofMinutes(1));

          assertEquals(Kind.UNKNOWN, kinds(pair).getFirst(), pair.journal()::toString);
        });
  }

  @Test
  void aSilenceIsUnknownTimeEvenIfMaintenanceHasBegunMeanwhile() {
    play(
        HAPROXY,
        Provider.OCI,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.pass(ofMinutes(1));
          Instant cut = pair.cluster.now();
          Runnable repair = pair.inject(FaultKind.PARTITION, "node-a");
          pair.pass(Duration.ofSeconds(30));

          pair.cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
          repair.run();
          pair.pass(ofMinutes(1));

          assertEquals(List.of(Kind.UNKNOWN, Kind.UNKNOWN), kinds(pair), pair.journal()::toString);
          assertNear(cut, pair.interruptions().getFirst().since(), pair.tolerance());
        });
  }

  @Test
  void anUnheardOwnerThatHasFencedItselfWasDown() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.pass(ofMinutes(1));

          pair.suffer(FaultKind.CUT, "node-a", ofMinutes(5));

          assertEquals(List.of(Kind.UNPLANNED), kinds(pair));
          assertTrue(pair.events(OutageEnded.class).getFirst().lasted().toMinutes() >= 5);
        });
  }

  @Test
  void aSwitchoverIsPlanned() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          pair.cluster.operate(TestRecords.move(GROUP, "node-b", null));
          pair.pass(ofMinutes(2));

          assertEquals(List.of(Kind.PLANNED), kinds(pair));
        });
  }

  @Test
  void aSwitchoverWhoseTargetFailsToStartIsNotPlanned() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          pair.inject(FaultKind.START_FAILS, "node-b");

          pair.cluster.operate(TestRecords.move(GROUP, "node-b", null));
          pair.pass(ofMinutes(3));

          assertEquals(List.of(Kind.UNPLANNED), kinds(pair));
        });
  }

  @Test
  void aSwitchoverFromAHungOwnerIsOneUnplannedOutage() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          pair.inject(FaultKind.NODE_FREEZE, "node-a");

          pair.cluster.operate(TestRecords.move(GROUP, "node-b", null));
          pair.pass(ofMinutes(3));

          assertEquals(List.of(Kind.UNPLANNED), kinds(pair));
        });
  }

  @Test
  void aNodeThatWasLostDuringAHoldIsBackAfterItsWholeAbsence() {
    play(
        HAPROXY,
        Provider.AWS,
        pair -> {
          Runnable startBackup = pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.suffer(FaultKind.NODE_CRASH, "node-a", ofMinutes(5));

          startBackup.run();
          pair.pass(ofMinutes(2));

          assertMailed(pair, "node-b is back after 9 min");
        });
  }

  @Test
  void aSilenceThatOnlyTheStatusHasSeenIsUnknownTime() {
    play(
        HAPROXY,
        Provider.OCI,
        pair -> {
          pair.inject(FaultKind.NODE_CRASH, "node-b");
          pair.inject(FaultKind.NODE_CRASH, "node-a");
          pair.pass(Duration.ofSeconds(30));
          var cluster = pair.cluster;
          var serving = new Serving(cluster.record(), cluster.readings(), Map.of(), cluster.now());

          var record =
              Interruptions.withUnnoticedSilence(
                  cluster.record(), GROUP, serving.statusOf(cluster.spec().groups().getFirst()));

          assertEquals(List.of(), kinds(pair));
          assertEquals(
              Kind.UNKNOWN,
              new Interruptions(record, pair.journal(), cluster.now()).of(GROUP).getFirst().kind());
          cluster.machine("node-a").powerOn();
          pair.pass(ofMinutes(2));
        });
  }

  @Test
  void maintenanceIsOneUnknownTimeForAllGroups() {
    play(
        SIX_GROUPS,
        Provider.AWS,
        pair -> {
          pair.cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
          pair.pass(ofMinutes(5));

          pair.cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
          pair.pass(ofMinutes(1));

          List<UnknownTimeEnded> entries = pair.events(UnknownTimeEnded.class);
          assertEquals(
              List.of(Why.MAINTENANCE), entries.stream().map(UnknownTimeEnded::why).toList());
          assertEquals(5, entries.getFirst().lasted().toMinutes());
          assertEquals(List.of(Kind.UNKNOWN), kinds(pair));
        });
  }

  @Test
  void missedRunsAreUnknownTimeWhileTheyLastAndAfterwards() {
    play(
        HAPROXY,
        Provider.AWS,
        pair -> {
          pair.cluster.disturbCloud(FaultKind.STORE_DOWN, ofMinutes(6));
          pair.pass(ofMinutes(5));
          assertEquals(List.of(Kind.UNKNOWN), kinds(pair));

          pair.pass(ofMinutes(4));

          assertEquals(List.of(Kind.UNKNOWN), kinds(pair));
          UnknownTimeEnded gap = pair.events(UnknownTimeEnded.class).getFirst();
          assertEquals(Why.NO_EVALUATIONS, gap.why());
          assertTrue(gap.lasted().toMinutes() >= 6, gap::toString);
        });
  }

  @Test
  void missedRunsAreUnknownTimeEvenIfTheNextRunCannotReadTheHeartbeats() {
    play(
        HAPROXY,
        Provider.AWS,
        pair -> {
          Instant start = pair.cluster.now();
          pair.cluster.disturbCloud(FaultKind.STORE_DOWN, ofMinutes(6));
          pair.cluster.disturbCloud(FaultKind.STORE_THROTTLES, ofMinutes(8));

          pair.pass(ofMinutes(12));

          Interruption first = pair.interruptions().getFirst();
          assertEquals(Kind.UNKNOWN, first.kind());
          assertTrue(first.since().isBefore(start), first::toString);
        });
  }

  @Test
  void theJournalAnswersOnlyFromItsNewestExpiredEntry() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          for (String node : List.of("node-b", "node-a")) {
            pair.cluster.operate(TestRecords.move(GROUP, node, null));
            pair.pass(ofMinutes(2));
          }
          JournalEntry first =
              pair.journal().stream()
                  .filter(it -> it.details() instanceof OutageEnded)
                  .findFirst()
                  .orElseThrow();

          var rest = pair.journal().stream().filter(it -> it.number() > first.number()).toList();
          var interruptions = new Interruptions(pair.cluster.record(), rest, pair.cluster.now());

          assertEquals(Optional.of(first.at()), interruptions.knownSince(GROUP));
          assertEquals(1, interruptions.of(GROUP).size());
        });
  }

  private static List<Kind> kinds(RecordedCluster pair) {
    return pair.interruptions().stream().map(Interruption::kind).toList();
  }

  private static void assertNear(Instant truth, Instant recorded, Duration tolerance) {
    Duration error = Duration.between(truth, recorded);
    assertTrue(error.abs().compareTo(tolerance) <= 0, error::toString);
  }

  private static void assertMailed(RecordedCluster pair, String text) {
    assertTrue(
        pair.mails.stream().anyMatch(mail -> mail.text().contains(text)),
        () -> text + " is not in " + pair.mails.stream().map(Alert::subject).toList());
  }
}
