package dev.handoff.simulation.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Schedules the recorded events, and skips idle time in which nothing can happen. An event that hit
 * a settled cluster waits until the simulated cluster has settled too: simulated calls may take
 * seconds longer than the recorded ones, and a service cannot be killed before it has started.
 */
final class ReplayDriver {

  /** Skipped time ends this long before the next event. */
  private static final Duration AHEAD = Duration.ofMinutes(1);

  private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(250).toNanos();
  private static final int SETTLED_POLLS = 4;
  private static final int MAX_POLLS = 120;

  private record ScheduledStep(Instant at, boolean waits, Runnable what) {}

  private final RecordedHistory past;
  private final ReplayCluster cluster;
  private final Calendar calendar;
  private final Duration quiet;
  private final Consumer<Instant> progress;
  private final List<ScheduledStep> cues = new ArrayList<>();

  /** When the last event was injected. It takes a moment until that is reported. */
  private long lastEventAtNanos = Long.MIN_VALUE / 2;

  /**
   * Creates the scheduler of a replay.
   *
   * @param quiet the time after which an event has no further effects
   * @param progress receives the time of each scheduled event when it is reached
   */
  ReplayDriver(
      RecordedHistory past,
      ReplayCluster cluster,
      Calendar calendar,
      Duration quiet,
      Consumer<Instant> progress) {
    this.past = past;
    this.cluster = cluster;
    this.calendar = calendar;
    this.quiet = quiet;
    this.progress = progress;
  }

  /**
   * Schedules an event.
   *
   * @param waits whether it waits for the simulation to settle, if the recorded cluster had
   */
  void cue(Instant at, boolean waits, Runnable what) {
    cues.add(new ScheduledStep(at, waits, what));
  }

  /** Runs all events, up to the end of the journal plus the given time. */
  void runAll(Duration after) {
    cues.sort(Comparator.comparing(ScheduledStep::at));
    Instant before = past.from();
    for (ScheduledStep cue : cues) {
      goTo(before, cue.at);
      if (cue.waits && wasSettled(cue.at)) {
        await(cue.at);
      }
      progress.accept(cue.at);
      cue.what.run();
      if (cue.waits) {
        lastEventAtNanos = cluster.eventQueue().nowNanos();
      }
      before = cue.at;
    }
    goTo(before, past.to());
    cluster.eventQueue().runUntil(cluster.eventQueue().nowNanos() + after.toNanos());
  }

  private void goTo(Instant from, Instant to) {
    if (Duration.between(from, to).compareTo(quiet.plus(AHEAD)) > 0) {
      cluster.eventQueue().runUntil(calendar.virtualTimeNanos(from.plus(quiet)));
      calendar.set(cluster.eventQueue().nowNanos(), to.minus(AHEAD));
    }
    cluster
        .eventQueue()
        .runUntil(Math.max(cluster.eventQueue().nowNanos(), calendar.virtualTimeNanos(to)));
  }

  private void await(Instant recorded) {
    long sinceNanos = cluster.eventQueue().nowNanos() - lastEventAtNanos;
    if (sinceNanos >= POLL_INTERVAL_NANOS * SETTLED_POLLS && cluster.isSettled()) {
      return;
    }
    int settledPolls = 0;
    for (int poll = 0; poll < MAX_POLLS && settledPolls < SETTLED_POLLS; poll++) {
      cluster.eventQueue().runUntil(cluster.eventQueue().nowNanos() + POLL_INTERVAL_NANOS);
      settledPolls = cluster.isSettled() ? settledPolls + 1 : 0;
    }
    calendar.set(cluster.eventQueue().nowNanos(), recorded);
  }

  /** Whether every handover and every failure in the journal had ended by then. */
  private boolean wasSettled(Instant at) {
    return Quiescence.isAtTheEndOf(
        past.entries().stream().filter(entry -> entry.at().isBefore(at)).toList());
  }
}
