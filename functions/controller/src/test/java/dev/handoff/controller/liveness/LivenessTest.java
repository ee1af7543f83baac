package dev.handoff.controller.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.events.Beat;
import dev.handoff.events.MissedBeat;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two nodes, beats every 2 s, timeout 8 s. n1 is judged, and n2 may report it unreachable. */
class LivenessTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private @Nullable LastBeat known = LastBeat.of("boot", 6, NOON.minusSeconds(60));
  private List<String> ended = List.of();
  private Presence presence = Presence.ONLINE;
  private Instant sent = NOON;
  private Instant watcherSent = NOON;
  private @Nullable Instant graceSince;
  private @Nullable String malformed;
  private @Nullable Beat late;
  private boolean deleted;
  private List<MissedBeat> peerReports = List.of();
  private List<MissedBeat> ownReports = List.of();
  private final Map<String, NodeReading> firstRead = new HashMap<>();
  private Duration sinceFirstRead = Duration.ZERO;

  @Test
  void aNodeWhoseSequenceMovedIsAlive() {
    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void aBeatThatWasFirstSeenInTheFutureIsReadAgain() {
    known = LastBeat.of("boot", 7, NOON.plusSeconds(300));

    assertInstanceOf(LivenessVerdict.Suspect.class, judge());
  }

  @Test
  void aReportAboutABeatThatWasJustSeenIsNotConfirmedByAnAncientTimestamp() {
    known = LastBeat.of("boot", 7, NOON.minusSeconds(1));
    sent = Instant.EPOCH;
    peerReports = List.of(new MissedBeat("n1", "boot", 7, Duration.ofHours(1)));

    assertInstanceOf(LivenessVerdict.Suspect.class, judge());
  }

  @Test
  void aReportAboutAnOlderBeatIsDismissed() {
    peerReports = List.of(new MissedBeat("n1", "boot", 6, Duration.ofMinutes(1)));
    sent = NOON.minusSeconds(60);

    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void aReportAboutAnEarlierBootIsDismissed() {
    peerReports = List.of(new MissedBeat("n1", "boot-0", 7, Duration.ofMinutes(1)));
    sent = NOON.minusSeconds(60);

    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void staleBeatProvesNothing() {
    known = LastBeat.of("boot-2", 3, NOON);
    ended = List.of("boot");

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void unchangedStaleBeatMakesANodeUnreachable() {
    known = LastBeat.of("boot-2", 3, NOON);
    ended = List.of("boot");
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreachable.class, judge());
  }

  @Test
  void aReportOfLessThanTheTimeoutIsNoEvidence() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT.minusMillis(1)));
    sent = NOON.minusSeconds(60);

    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void nodesReportAboutItselfIsNoEvidence() {
    ownReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    sent = NOON.minusSeconds(60);

    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void aReportAndAnOldTimestampMakeItUnreachable() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    sent = NOON.minus(TIMEOUT);

    assertEquals(LivenessVerdict.Unreachable.afterBeat(beat(), TIMEOUT), judge());
  }

  @Test
  void reportNeedsASecondReadIfTheWatchersBeatLooksAsOld() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    sent = NOON.minusSeconds(30);
    watcherSent = sent;

    assertInstanceOf(LivenessVerdict.Suspect.class, judge());
  }

  @Test
  void reportNeedsASecondReadIfTheBeatIsDatedBeforeItsPredecessorWasSeen() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    known = LastBeat.of("boot", 6, NOON.minusSeconds(3));
    sent = NOON.minusSeconds(30);

    assertInstanceOf(LivenessVerdict.Suspect.class, judge());
  }

  @Test
  void beatUnchangedForATimeoutMakesANodeUnreachableAlthoughTheWallClockIsBehind() {
    known = LastBeat.of("boot", 7, NOON.plusSeconds(300));
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreachable.class, judge());
  }

  @Test
  void reportWithAFreshTimestampNeedsASecondRead() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));

    assertEquals(new LivenessVerdict.Suspect(beat(), TIMEOUT), judge());
  }

  @Test
  void reportAboutABeatThatIsAlmostOldIsCheckedAfterTwoIntervals() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    sent = NOON.minus(TIMEOUT).plusSeconds(1);

    assertEquals(new LivenessVerdict.Suspect(beat(), Duration.ofSeconds(4)), judge());
  }

  @Test
  void falseReportDoesNotShortenTheTimeoutOfANodeThatIsCutOff() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = Duration.ofSeconds(5);
    sent = NOON.minus(sinceFirstRead);

    assertInstanceOf(LivenessVerdict.Suspect.class, judge());
  }

  @Test
  void beatUnchangedBetweenTwoReadsMakesANodeUnreachable() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreachable.class, judge());
  }

  @Test
  void twoReadsWithinABeatIntervalProveNothing() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = Duration.ofMillis(1999);

    assertInstanceOf(LivenessVerdict.Suspect.class, judge());
  }

  @Test
  void withoutAWatcherAnOldBeatOnlyCausesASecondRead() {
    known = LastBeat.of("boot", 7, NOON.minus(TIMEOUT));
    sent = NOON.minusSeconds(3600);

    assertInstanceOf(LivenessVerdict.Suspect.class, judge());
  }

  @Test
  void withoutAWatcherTwoReadsWithinATimeoutProveNothing() {
    known = LastBeat.of("boot", 7, NOON.minus(TIMEOUT));
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = TIMEOUT.minusMillis(1);

    assertEquals(new LivenessVerdict.Suspect(beat(), TIMEOUT), judge());
  }

  @Test
  void withoutAWatcherABeatUnchangedForATimeoutMakesANodeUnreachable() {
    known = LastBeat.of("boot", 7, NOON.minus(TIMEOUT));
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = TIMEOUT;

    assertEquals(LivenessVerdict.Unreachable.afterBeat(beat(), TIMEOUT), judge());
  }

  @Test
  void withoutAWatcherABeatYoungerThanTheTimeoutCountsAsAlive() {
    known = LastBeat.of("boot", 7, NOON.minus(TIMEOUT).plusMillis(1));
    sent = NOON.minusSeconds(3600);

    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void aTimestampThatLooksOldProvesNothingByItself() {
    sent = NOON.minusSeconds(3600);

    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void malformedBeatIsReadAgainAfterATimeout() {
    malformed = "{";

    assertEquals(new LivenessVerdict.Unreadable("no heartbeat", TIMEOUT), judge());
  }

  @Test
  void malformedBeatUnchangedForATimeoutMakesANodeUnreachable() {
    malformed = "{";
    firstRead.put("n1", malformed("{"));
    sinceFirstRead = TIMEOUT;

    assertEquals(new LivenessVerdict.Unreachable(null, "{", TIMEOUT, Set.of()), judge());
  }

  @Test
  void malformedBeatUnchangedForLessThanATimeoutProvesNothing() {
    malformed = "{";
    firstRead.put("n1", malformed("{"));
    sinceFirstRead = TIMEOUT.minusMillis(1);

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void changingMalformedBeatsDoNotMakeANodeUnreachable() {
    malformed = "{2";
    firstRead.put("n1", malformed("{1"));
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void malformedBeatAfterAValidOneDoesNotMakeANodeUnreachable() {
    malformed = "{";
    firstRead.put("n1", new NodeReading.Heard(beat(), null));
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void lostNodeStaysUnreachableWhileItsMalformedBeatIsUnchanged() {
    malformed = "{";
    presence = Presence.UNREACHABLE;
    known = LastBeat.ofMalformed("{", NOON.minusSeconds(60));

    assertEquals(
        new LivenessVerdict.Unreachable(null, "{", Duration.ofSeconds(60), Set.of()), judge());
  }

  @Test
  void newMalformedBeatMakesAnUnreachableNodeUnreadable() {
    malformed = "{";
    presence = Presence.UNREACHABLE;

    assertEquals(new LivenessVerdict.Unreadable("no heartbeat", TIMEOUT), judge());
  }

  @Test
  void seeminglyEndedBootThatBeatsForATimeoutIsAlive() {
    Beat later = beat(8, false);
    firstRead.put("n1", late(beat()));
    late = later;
    sinceFirstRead = TIMEOUT;

    assertEquals(LivenessVerdict.Alive.viaStore(later), judge());
  }

  @Test
  void staleBeatsWithinATimeoutStayStale() {
    firstRead.put("n1", late(beat()));
    late = beat(8, false);
    sinceFirstRead = TIMEOUT.minusNanos(1);

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void staleBeatAfterAMalformedOneDoesNotProveLiveness() {
    firstRead.put("n1", malformed("{"));
    late = beat();
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void staleBeatOlderThanThePreviousDoesNotProveLiveness() {
    firstRead.put("n1", late(beat(8, false)));
    late = beat();
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void staleShutdownBeatDoesNotProveLiveness() {
    firstRead.put("n1", late(beat()));
    late = beat(8, true);
    sinceFirstRead = TIMEOUT;

    assertInstanceOf(LivenessVerdict.Unreadable.class, judge());
  }

  @Test
  void deletedBeatProvesNothingAtFirst() {
    deleted = true;

    assertEquals(new LivenessVerdict.Unreadable("its heartbeat is gone", TIMEOUT), judge());
  }

  @Test
  void aNodeWhoseBeatWasDeletedAndDoesNotComeAgainIsUnreachable() {
    deleted = true;
    firstRead.put("n1", new NodeReading.NotHeard(null));
    sinceFirstRead = TIMEOUT;

    assertEquals(new LivenessVerdict.Unreachable(null, "", TIMEOUT, Set.of()), judge());
  }

  @Test
  void aNodeWhoseBeatWasDeletedStaysUnreachable() {
    deleted = true;
    presence = Presence.UNREACHABLE;
    known = LastBeat.ofMalformed("", NOON.minusSeconds(60));

    assertEquals(
        new LivenessVerdict.Unreachable(null, "", Duration.ofSeconds(60), Set.of()), judge());
  }

  @Test
  void nodeThatShutDownIsNotUnreachableWhenItsBeatIsDeleted() {
    deleted = true;
    presence = Presence.SHUT_DOWN;

    assertEquals(new LivenessVerdict.NeverHeard(), judge());
  }

  @Test
  void nodeThatWasNeverSeenIsNotUnreachable() {
    deleted = true;
    presence = Presence.NEVER_SEEN;

    assertEquals(new LivenessVerdict.NeverHeard(), judge());
  }

  @Test
  void gracePeriodAlsoCoversMalformedBeats() {
    malformed = "{";
    firstRead.put("n1", malformed("{"));
    sinceFirstRead = TIMEOUT;
    graceSince = NOON;

    assertEquals(LivenessVerdict.Unreadable.withoutRecheck("no heartbeat"), judge());
  }

  @Test
  void anUnreachableNodeStaysUnreachableUntilItsBeatMoves() {
    known = LastBeat.of("boot", 7, NOON.minusSeconds(60));
    presence = Presence.UNREACHABLE;
    assertEquals(LivenessVerdict.Unreachable.afterBeat(beat(), Duration.ofSeconds(60)), judge());

    known = LastBeat.of("boot", 6, NOON.minusSeconds(60));
    assertInstanceOf(LivenessVerdict.Alive.class, judge());
  }

  @Test
  void noNodeIsUnreachableInTheGracePeriodAfterAHold() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    sent = NOON.minusSeconds(60);

    graceSince = NOON.minus(TIMEOUT).plusMillis(1);
    assertInstanceOf(LivenessVerdict.Alive.class, judge());

    graceSince = NOON.minus(TIMEOUT);
    assertInstanceOf(LivenessVerdict.Unreachable.class, judge());
  }

  @Test
  void gracePeriodFarInTheFutureIsIgnored() {
    peerReports = List.of(new MissedBeat("n1", "boot", 7, TIMEOUT));
    sent = NOON.minusSeconds(60);
    graceSince = NOON.plusSeconds(3600);

    assertInstanceOf(LivenessVerdict.Unreachable.class, judge());
  }

  private Beat beat() {
    return beat(7, false);
  }

  private Beat beat(long sequence, boolean leaving) {
    return Beat.builder("c", "n1", "boot")
        .sequence(sequence)
        .uptime(TIMEOUT.multipliedBy(sequence))
        .sent(sent)
        .leaving(leaving)
        .missed(ownReports)
        .build();
  }

  private NodeReading reading() {
    if (deleted) {
      return new NodeReading.NotHeard(null);
    }
    if (late != null) {
      return late(late);
    }
    return malformed == null ? new NodeReading.Heard(beat(), null) : malformed(malformed);
  }

  /** A beat of a boot that another one has followed. */
  private static NodeReading late(Beat beat) {
    return new NodeReading.Malformed("late " + beat.sequence(), "a late heartbeat", null, beat);
  }

  private static NodeReading malformed(String text) {
    return new NodeReading.Malformed(text, "no heartbeat", null, null);
  }

  private LivenessVerdict judge() {
    Beat watcher =
        Beat.builder("c", "n2", "boot")
            .sequence(1)
            .sent(watcherSent)
            .urgent(true)
            .missed(peerReports)
            .build();
    ClusterRecord record =
        TestRecords.cluster(
            Samples.spec("c", 2),
            Map.of("n1", TestRecords.node(presence, false, known, Map.of()).withEndedBoots(ended)),
            Map.of(),
            List.of(),
            false,
            null,
            graceSince,
            1,
            List.of());
    Map<String, NodeReading> readings =
        Map.of("n1", reading(), "n2", new NodeReading.Heard(watcher, null));
    LivenessVerdict verdict =
        Liveness.judge(new Evidence(record, readings, firstRead, sinceFirstRead, NOON))
            .verdictOf("n1");
    return verdict == null ? new LivenessVerdict.NeverHeard() : verdict;
  }
}
