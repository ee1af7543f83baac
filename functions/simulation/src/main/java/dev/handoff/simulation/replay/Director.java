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
final class Director {

  /** Skipped time ends this long before the next event. */
  private static final Duration AHEAD = Duration.ofMinutes(1);

  private static final long LOOKS = Duration.ofMillis(250).toNanos();
  private static final int LOOKS_IN_ORDER = 4;
  private static final int MOST_LOOKS = 120;

  private record Cue(Instant at, boolean waits, Runnable what) {}

  private final Past past;
  private final Stage stage;
  private final Calendar calendar;
  private final Duration quiet;
  private final Consumer<Instant> audience;
  private final List<Cue> cues = new ArrayList<>();

  /** When the last event was injected. It takes a moment until that is reported. */
  private long befallen = Long.MIN_VALUE / 2;

  /**
   * Creates the scheduler of a replay.
   *
   * @param quiet the time after which an event has no further effects
   * @param audience receives the time of each scheduled event when it is reached
   */
  Director(Past past, Stage stage, Calendar calendar, Duration quiet, Consumer<Instant> audience) {
    this.past = past;
    this.stage = stage;
    this.calendar = calendar;
    this.quiet = quiet;
    this.audience = audience;
  }

  /**
   * Schedules an event.
   *
   * @param waits whether it waits for the simulation to settle, if the recorded cluster had
   */
  void cue(Instant at, boolean waits, Runnable what) {
    cues.add(new Cue(at, waits, what));
  }

  /** Runs all events, up to the end of the journal plus the given time. */
  void play(Duration after) {
    cues.sort(Comparator.comparing(Cue::at));
    Instant before = past.from();
    for (Cue cue : cues) {
      goTo(before, cue.at);
      if (cue.waits && wasInOrder(cue.at)) {
        await(cue.at);
      }
      audience.accept(cue.at);
      cue.what.run();
      if (cue.waits) {
        befallen = stage.agenda().now();
      }
      before = cue.at;
    }
    goTo(before, past.to());
    stage.agenda().runUntil(stage.agenda().now() + after.toNanos());
  }

  private void goTo(Instant from, Instant to) {
    if (Duration.between(from, to).compareTo(quiet.plus(AHEAD)) > 0) {
      stage.agenda().runUntil(calendar.world(from.plus(quiet)));
      calendar.set(stage.agenda().now(), to.minus(AHEAD));
    }
    stage.agenda().runUntil(Math.max(stage.agenda().now(), calendar.world(to)));
  }

  private void await(Instant recorded) {
    long since = stage.agenda().now() - befallen;
    if (since >= LOOKS * LOOKS_IN_ORDER && stage.isInOrder()) {
      return;
    }
    int inOrder = 0;
    for (int look = 0; look < MOST_LOOKS && inOrder < LOOKS_IN_ORDER; look++) {
      stage.agenda().runUntil(stage.agenda().now() + LOOKS);
      inOrder = stage.isInOrder() ? inOrder + 1 : 0;
    }
    calendar.set(stage.agenda().now(), recorded);
  }

  /** Whether every handover and every failure in the journal had ended by then. */
  private boolean wasInOrder(Instant at) {
    return Quiescence.isAtTheEndOf(
        past.entries().stream().filter(entry -> entry.at().isBefore(at)).toList());
  }
}
