package dev.handoff.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemindersTest {

  private final Reminders reminders = new Reminders();

  @Test
  void anIdleNodeSendsNone() {
    reminders.recordOrdersChanged(false, nanos(1));

    assertEquals(List.of(), secondsUntil(3600));
  }

  @Test
  void newsIsRepeatedThreeTimes() {
    reminders.recordChangeSent(nanos(10));

    assertEquals(List.of(12L, 16L, 24L), secondsUntil(3600));
  }

  @Test
  void newerOrdersEndTheRepeats() {
    reminders.recordChangeSent(nanos(10));
    reminders.recordOrdersChanged(false, nanos(11));

    assertEquals(List.of(), secondsUntil(3600));
  }

  @Test
  void ordersInTheReplyToTheNewsDoNotAnswerIt() {
    reminders.recordChangeSent(nanos(10));
    reminders.recordOrdersChanged(false, nanos(10));

    assertEquals(List.of(12L, 16L, 24L), secondsUntil(3600));
  }

  @Test
  void busyOrdersCauseOneEveryTwoSeconds() {
    reminders.recordOrdersChanged(true, nanos(10));

    assertEquals(List.of(12L, 14L, 16L, 18L), secondsUntil(18));
  }

  @Test
  void workThatNeverEndsCausesOneAMinute() {
    reminders.recordOrdersChanged(true, nanos(10));

    List<Long> sent = secondsUntil(3600).reversed();

    assertEquals(60, sent.get(0) - sent.get(1));
  }

  /** Sends each reminder when it is due, and returns those times. */
  private List<Long> secondsUntil(int end) {
    List<Long> sent = new ArrayList<>();
    for (long due = reminders.dueNanos(); due <= nanos(end); due = reminders.dueNanos()) {
      reminders.recordReminderSent(due);
      sent.add(Duration.ofNanos(due).toSeconds());
    }
    return sent;
  }

  private static long nanos(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
