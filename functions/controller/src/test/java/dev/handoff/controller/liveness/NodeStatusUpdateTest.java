package dev.handoff.controller.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.events.Beat;
import dev.handoff.events.KillReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How a beat updates the record. Failures of httpd are forgiven after a minute. */
class NodeStatusUpdateTest {

  private static final Instant NOON = Samples.NOON;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void aFailureStillCountsAtTheMomentOfItsTimeout() {
    ClusterRecord failed = knowing(new Failures(1, 0, NOON, null, null, null));

    assertEquals(1, countAfter(failed, "boot-1", 1, NOON.plus(TIMEOUT)));
  }

  @Test
  void failureExpiresAfterItsTimeout() {
    ClusterRecord failed = knowing(new Failures(1, 0, NOON, null, null, null));

    assertEquals(0, countAfter(failed, "boot-1", 1, NOON.plus(TIMEOUT).plusNanos(1)));
  }

  @Test
  void rebootResetsTheForgivenCount() {
    ClusterRecord forgiven = knowing(new Failures(2, 2, null, null, null, null));

    assertEquals(2, countAfter(forgiven, "boot-2", 2, NOON));
  }

  @Test
  void theSameCountOfTheSameBootIsNoNewFailure() {
    ClusterRecord forgiven = knowing(new Failures(2, 2, null, null, null, null));

    assertEquals(0, countAfter(forgiven, "boot-1", 2, NOON));
  }

  /** The beacon has restarted without its files, so its newer beat has a counter of zero. */
  @Test
  void anOvertakenBeatDoesNotCountAnOldFailureAgain() {
    ClusterRecord failed = knowing(new Failures(1, 0, NOON, null, null, null));

    ClusterRecord next = after(failed, beat(900, 0), beat(8, 1));

    assertEquals(0, count(next));
  }

  @Test
  void anOvertakenBeatDoesNotCountWhenItIsReadAgain() {
    ClusterRecord failed = knowing(new Failures(1, 0, NOON, null, null, null));

    ClusterRecord next = after(failed, beat(900, 0), beat(8, 1), beat(8, 1));

    assertEquals(0, count(next));
  }

  @Test
  void anOvertakenBeatDoesNotUndoACleanup() {
    ClusterRecord forgiven = knowing(new Failures(2, 2, null, null, null, null));

    ClusterRecord next = after(forgiven, beat(6, 1), beat(8, 2));

    assertEquals(0, count(next));
  }

  @Test
  void anOvertakenBeatDoesNotReportARecovery() {
    Beat failing =
        beat(9, 1).toBuilder()
            .resources(List.of(ResourceReport.basic("httpd", State.FAILED, 1, null)))
            .build();
    ClusterRecord failed = after(knowing(Failures.NONE), failing);

    assertEquals(failed.outbox(), after(failed, beat(8, 0)).outbox());
  }

  @Test
  void anOvertakenBeatDoesNotReportAnOldKill() {
    KillReport kill = new KillReport("httpd", Duration.ofSeconds(1), "it did not stop");
    Beat plain = beat(6, 0);
    Beat old = plain.toBuilder().beacon(plain.beacon().withKills(List.of(kill))).build();

    assertEquals(List.of(), after(knowing(Failures.NONE), old).outbox());
  }

  @Test
  void failuresCountAgainAfterTheSequenceNumbersHaveRestarted() {
    ClusterRecord next = after(knowing(Failures.NONE), beat(1, 1), beat(2, 1));

    assertEquals(1, count(next));
  }

  @Test
  void theFirstBeatOfABootCountsDespiteALowerSequenceNumber() {
    ClusterRecord next = after(knowing(Failures.NONE), beat("boot-2", 1, 1, NOON));

    assertEquals(1, count(next));
  }

  @Test
  void failureExpiresWithoutANewBeat() {
    ClusterRecord failed = knowing(new Failures(1, 0, NOON, null, null, null));

    ClusterRecord next = after(failed, beat("boot-1", 7, 1, NOON.plus(TIMEOUT).plusNanos(1)));

    assertEquals(0, count(next));
  }

  /** The fail-count after a beat of that boot with that counter. */
  private static int countAfter(ClusterRecord record, String boot, long counter, Instant now) {
    return count(after(record, beat(boot, 8, counter, now)));
  }

  private static int count(ClusterRecord record) {
    return record.node("n1").failures("httpd").count();
  }

  /** Returns the record after one evaluation for each beat, at the time of that beat. */
  private static ClusterRecord after(ClusterRecord record, Beat... beats) {
    ClusterRecord next = record;
    for (Beat beat : beats) {
      var liveness = new ClusterLiveness(Map.of("n1", LivenessVerdict.Alive.viaStore(beat)));
      next = NodeStatusUpdate.apply(next, liveness, beat.sent());
    }
    return next;
  }

  private static Beat beat(long sequence, long counter) {
    return beat("boot-1", sequence, counter, NOON);
  }

  private static Beat beat(String boot, long sequence, long counter, Instant sent) {
    return Beat.builder("c", "n1", boot)
        .sequence(sequence)
        .uptime(Duration.ofSeconds(sequence))
        .sent(sent)
        .resources(List.of(ResourceReport.basic("httpd", State.RUNNING, counter, null)))
        .build();
  }

  /** Returns a record whose last beat of n1 is number 7 of boot-1. */
  private static ClusterRecord knowing(Failures httpd) {
    Service service =
        new Service(
            "httpd",
            new ServiceType.Systemd("httpd"),
            List.of(),
            Duration.ofSeconds(5),
            Duration.ofSeconds(5),
            Service.Runs.ACTIVE,
            null,
            List.of());
    GroupSpec web =
        new GroupSpec(
            "web",
            List.of(service),
            new Meta(0, Score.ZERO, new Score(3), TIMEOUT),
            GroupSpec.TargetRole.STARTED,
            true,
            false,
            Map.of(),
            null);
    NodeSpec node = NodeSpec.declared("n1", "i-1", "eni-1", Map.of());
    NodeRecord known =
        TestRecords.node(
            Presence.ONLINE, false, LastBeat.of("boot-1", 7, NOON), Map.of("httpd", httpd));
    return TestRecords.cluster(
        Samples.spec("c", 1).withNodesAndGroups(List.of(node), List.of(web)),
        Map.of("n1", known),
        Map.of(),
        List.of(),
        false,
        null,
        null,
        1,
        List.of());
  }
}
