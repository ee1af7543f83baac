package dev.handoff.ui.dashboard;

import static dev.handoff.ui.dashboard.SampleViews.NOON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Time;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.GroupState;
import dev.handoff.ui.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests polling cost and error reporting, in virtual time. */
final class ClusterPollerTest {

  private final Clock clock = new Clock();
  private final FakeClient contact = new FakeClient();
  private final ClusterPoller poller = new ClusterPoller(contact, clock);

  @Test
  void idleClusterIsFullyReadOncePerBeatTimeout() {
    for (int second = 0; second < 60; second++) {
      poller.poll();
      clock.passes(Duration.ofSeconds(1));
    }

    assertEquals(60, contact.beatReads.get());
    assertEquals(8, contact.statuses.get());
    assertEquals(0, contact.histories.get());
  }

  @Test
  void nextPollReadsAChange() {
    DashboardSnapshot before = poller.poll();
    contact.revision = "2";
    clock.passes(Duration.ofSeconds(1));

    DashboardSnapshot after = poller.poll();

    assertEquals(2, contact.statuses.get());
    assertEquals(before.number() + 1, after.stateNumber());
  }

  @Test
  void oldStateIsNotReportedAsNew() {
    poller.poll();
    clock.passes(Duration.ofSeconds(1));

    assertEquals(1, poller.poll().stateNumber());
  }

  @Test
  void everyPollReadsEverythingDuringAMove() {
    contact.view =
        SampleViews.view(
            SampleViews.group(GroupState.MOVING, "b", "starting services", 0),
            List.of(
                SampleViews.node("a", NodeState.ONLINE), SampleViews.node("b", NodeState.ONLINE)));
    for (int i = 0; i < 4; i++) {
      poller.poll();
      clock.passes(Duration.ofMillis(250));
    }

    assertEquals(4, contact.statuses.get());
  }

  @Test
  void entryThatHasNotReachedTheJournalIsShownOnce() {
    List<JournalEntry> entries = returns(3);
    contact.newestEntry = 2;
    contact.journal = List.of(entries.get(1));
    contact.outbox = entries.subList(0, 2);
    assertEquals(2, Objects.requireNonNull(poller.poll().state()).journal().size());

    contact.newestEntry = 3;
    contact.journal = entries;
    contact.outbox = List.of();

    assertEquals(3, Objects.requireNonNull(poller.poll().state()).journal().size());
  }

  @Test
  void onlyNewEntriesAreRead() {
    contact.newestEntry = 200;
    contact.journal = returns(200);
    poller.poll();
    contact.newestEntry = 201;
    contact.journal = returns(201);

    DashboardState state = Objects.requireNonNull(poller.poll().state());

    assertEquals(201, state.journal().size());
    assertEquals(201, contact.entriesRead.get());
  }

  @Test
  void dayWithTooManyEntriesIsMarkedAsCut() {
    contact.newestEntry = 1_000;
    contact.journal = returns(1_000);
    DashboardState whole = Objects.requireNonNull(poller.poll().state());
    assertFalse(whole.cut());
    assertEquals(1_000, whole.journal().size());

    contact.newestEntry = 1_001;
    contact.journal = returns(1_001);

    assertTrue(Objects.requireNonNull(poller.poll().state()).cut());
    assertTrue(Objects.requireNonNull(new ClusterPoller(contact, clock).poll().state()).cut());
  }

  private static List<JournalEntry> returns(int count) {
    return LongStream.rangeClosed(1, count)
        .mapToObj(n ->
            JournalEntry.withoutIncident(
                "shop", n, NOON.minusSeconds(2_000 - n), new ClusterEvent.NodeReturned("a")))
        .toList();
  }

  @Test
  void readErrorKeepsLastStateAndSlowsPolling() {
    DashboardSnapshot good = poller.poll();
    contact.failure = new ClusterClientException("the store does not answer", false);

    DashboardSnapshot first = poller.poll();
    DashboardSnapshot second = poller.poll();

    assertEquals("the store does not answer", first.error());
    assertSame(good.state(), first.state());
    assertTrue(second.pollInterval().compareTo(first.pollInterval()) > 0);
    contact.failure = null;
    assertNull(poller.poll().error());
  }

  @Test
  void internalErrorDoesNotStopPolling() {
    contact.fault = new IllegalStateException("broken");

    assertEquals("IllegalStateException: broken", poller.poll().error());

    contact.fault = null;
    assertNotNull(poller.poll().state());
  }

  @Test
  void pollingGapAddsNoTicks() {
    poller.poll();
    clock.passes(Duration.ofSeconds(1));
    assertEquals(1, poller.poll().beatTraces().getFirst().ticks().size());

    clock.passes(Duration.ofMinutes(5));

    assertEquals(0, poller.poll().beatTraces().getFirst().ticks().size());
  }

  @Test
  void aNewWatcherSkipsASnapshotFromBeforeAPause() throws InterruptedException {
    try (SnapshotPublisher publisher = new SnapshotPublisher(contact, clock)) {
      assertEquals(0, publisher.addWatcher());
      long polled = publisher.awaitSnapshotAfter(0, Duration.ofMinutes(1)).number();
      assertEquals(0, publisher.addWatcher());

      // The publisher's lock keeps the next poll from publishing its result.
      synchronized (publisher) {
        clock.passes(Duration.ofHours(1));
        assertTrue(publisher.addWatcher() >= polled);
      }
    }
  }

  /** A manually advanced clock. */
  private static final class Clock implements Time {
    private volatile Duration passed = Duration.ZERO;

    synchronized void passes(Duration time) {
      passed = passed.plus(time);
    }

    @Override
    public Instant now() {
      return NOON.plus(passed);
    }

    @Override
    public long nanos() {
      return passed.toNanos();
    }

    @Override
    public void pause(Duration duration) {
      passes(duration);
    }
  }
}
