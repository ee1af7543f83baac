package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.Pause;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A service's lifecycle state. Times are in the loop's nanoseconds.
 *
 * <pre>
 * Unknown ⇄ Inspecting ──────────────┐
 *                 │ stopped            │ runs
 *                 ▼                    ▼
 *              Stopped → Launching → Verifying → Running
 *                 ▲          │          │         │   failed
 *                 │          └────────► Broken ◄──┘
 *                 │                       │
 *               Stopping ◄────────────────┘ (and from every other phase, on order)
 *                 │ not even when killed
 *                 ▼
 *               Stuck → Stopping again, after a while
 *
 *             Running → Removed → Launching again, while what depends on it runs on
 *
 * Verifying, Running → Unhealthy → Running again, or Broken when the restart is due
 * Launching → Launching, overdue, if a unit is still starting at its timeout
 * Launching → Aborting → Broken, if the start takes too long or is no longer wanted
 * Inspecting, Running → InTransition → Launching or Stopping
 * Inspecting → Unresponsive → Stopping
 * Stopped, InTransition, Unresponsive → whatever a {@link Recheck} finds
 * Unhealthy, Broken, Removed, Stuck → the same, while the service is unmanaged
 * </pre>
 */
sealed interface Phase {

  /** How long to wait for a killed task to end. */
  Duration KILL_TIMEOUT = Duration.ofSeconds(2);

  /** The minimum inspection timeout, and how long an inspection may delay a stop. */
  Duration MIN_INSPECTION_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Timeout for restoring a {@link Removed} service. It exceeds the timeout of the metadata query
   * that checks whether the node still has the address.
   */
  Duration RESTORE_TIMEOUT = Duration.ofSeconds(8);

  /** The longest wake-up interval while a task runs. */
  Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long an inspection may take. It runs the service's own check, so it gets that monitor's
   * timeout, like a probe in Pacemaker; without such a monitor, the start timeout.
   */
  static Duration inspectionTimeout(Service spec) {
    Duration limit =
        spec.monitors().stream()
            .filter(monitor -> monitor.check() instanceof Monitor.Check.Own)
            .map(Monitor::timeout)
            .max(Duration::compareTo)
            .orElse(spec.startTimeout());
    return limit.compareTo(MIN_INSPECTION_TIMEOUT) > 0 ? limit : MIN_INSPECTION_TIMEOUT;
  }

  /**
   * The state is not known yet.
   *
   * @param wasInconclusive an inspection was inconclusive
   */
  record Unknown(long inspectAtNanos, boolean wasInconclusive) implements Phase {}

  record Inspecting(long task, long deadlineNanos) implements Timed {
    @Override
    public Duration timeout(Service spec) {
      return inspectionTimeout(spec);
    }

    /** Whether a stop need not wait for the answer any longer. */
    boolean isTooSlowToAwait(Service spec, long nowNanos) {
      return deadlineNanos - nowNanos <= Nanos.of(timeout(spec).minus(MIN_INSPECTION_TIMEOUT));
    }

    @Override
    public Inspecting withPauseExcluded(Pause pause, Service spec) {
      return new Inspecting(task, Nanos.after(deadlineNanos, pause.atMostNanos()));
    }
  }

  /** No action and no monitor runs, so a {@link Recheck} observes the service. */
  sealed interface Idle extends Phase {}

  /** The service is fully stopped. */
  record Stopped() implements Idle {}

  /**
   * The service was found while its supervisor starts or stops it. A start action waits for a start
   * that is under way, and does not begin another.
   *
   * @param failed whether a monitor has failed because of that, so that its dependents must restart
   */
  record InTransition(boolean failed) implements Idle {}

  /** The service's inspection timed out. As in Pacemaker, it is stopped before it is started. */
  record Unresponsive() implements Idle {}

  /**
   * The start action is running.
   *
   * @param pausedDuringStart the machine was paused for so long that another program, such as
   *     systemd, may have timed out the start
   * @param startedAtNanos when the start began, moved by later pauses
   */
  record Launching(
      long task,
      long deadlineNanos,
      Purpose purpose,
      boolean pausedDuringStart,
      long startedAtNanos)
      implements Timed {

    /** Why the start action runs. */
    enum Purpose {
      /** The service is down, and so are its dependents. */
      START,
      /** The service was {@link Removed}, and its dependents keep running. */
      RESTORE;

      Duration timeout(Service spec) {
        return this == RESTORE ? RESTORE_TIMEOUT : spec.startTimeout();
      }
    }

    /** Returns the phase of a start action that begins now. */
    static Launching startingNow(long task, Purpose purpose, Service spec, long nowNanos) {
      return new Launching(
          task, Nanos.after(nowNanos, purpose.timeout(spec)), purpose, false, nowNanos);
    }

    /** Returns a copy that continues until a new deadline. */
    Launching withDeadline(long untilNanos) {
      return new Launching(task, untilNanos, purpose, pausedDuringStart, startedAtNanos);
    }

    @Override
    public Duration timeout(Service spec) {
      return purpose.timeout(spec);
    }

    @Override
    public Launching withPauseExcluded(Pause pause, Service spec) {
      boolean mayHaveTimedOut = pausedDuringStart || pause.mayHaveExhausted(spec.startTimeout());
      return new Launching(
          task,
          Nanos.after(deadlineNanos, pause.atMostNanos()),
          purpose,
          mayHaveTimedOut,
          Nanos.after(startedAtNanos, pause.atMostNanos()));
    }
  }

  /** The start action was killed, and has not ended yet. */
  record Aborting(long task, long deadlineNanos) implements Timed {
    @Override
    public Duration timeout(Service spec) {
      return KILL_TIMEOUT;
    }

    @Override
    public Aborting withPauseExcluded(Pause pause, Service spec) {
      return new Aborting(task, Nanos.after(deadlineNanos, pause.atLeastNanos()));
    }
  }

  /** The service is up, and its monitors run. */
  sealed interface Monitored extends Phase {

    /**
     * Returns the task of the start that brought the service up, or of the inspection that found
     * it.
     */
    long instance();
  }

  /**
   * Started, but not all monitors have passed yet.
   *
   * @param instance the start that brought the service up
   */
  record Verifying(long instance, long deadlineNanos) implements Monitored, Timed {
    @Override
    public Duration timeout(Service spec) {
      return spec.startTimeout();
    }

    @Override
    public Verifying withPauseExcluded(Pause pause, Service spec) {
      return new Verifying(instance, Nanos.after(deadlineNanos, pause.atMostNanos()));
    }
  }

  /**
   * The service runs.
   *
   * @param instance the start that brought the service up, or the inspection that found it
   */
  record Running(long instance, long sinceNanos) implements Monitored {}

  /**
   * Another program removed the address, or its lease expired. It is restored as soon as its group
   * may start it. Its dependents keep running meanwhile.
   */
  record Removed() implements Phase {}

  /**
   * A monitor fails, and the restart is not due yet. It is left running meanwhile: it may serve in
   * part, or recover when something that it needs is back.
   *
   * @param instance the start that brought the service up, or the inspection that found it
   * @param startTimedOut whether its monitors have not passed since its start
   */
  record Unhealthy(long instance, boolean startTimedOut) implements Monitored {}

  /** The service has failed and must be stopped before it is started again. */
  record Broken() implements Phase {}

  /**
   * The stop action is running.
   *
   * @param failure why the graceful stop failed and it is being killed; null before that
   */
  record Stopping(long task, long deadlineNanos, @Nullable String failure) implements Timed {
    @Override
    public Duration timeout(Service spec) {
      return failure != null ? KILL_TIMEOUT : spec.stopTimeout();
    }

    /**
     * Adds only the certain part of the pause, because others may be waiting for the stop. The end
     * of the {@code Lease} applies regardless.
     */
    @Override
    public Stopping withPauseExcluded(Pause pause, Service spec) {
      return new Stopping(task, Nanos.after(deadlineNanos, pause.atLeastNanos()), failure);
    }
  }

  /** The service did not stop, even when killed. */
  record Stuck(long retryAtNanos) implements Phase {}

  /** A phase with a timeout. Time during which the machine was paused does not count. */
  sealed interface Timed extends Phase {

    long deadlineNanos();

    /** Returns the timeout. */
    Duration timeout(Service spec);

    /** Returns a copy with the deadline extended by the pause. */
    Timed withPauseExcluded(Pause pause, Service spec);

    /**
     * Returns the next wake-up. It is soon, because a pause before it still counts against the
     * timeout.
     */
    default long nextPollNanos(Service spec, long nowNanos) {
      long soonNanos = Math.min(Nanos.of(POLL_INTERVAL), Nanos.of(timeout(spec)) / 4);
      return Math.min(deadlineNanos(), Nanos.after(nowNanos, soonNanos));
    }
  }

  /** Returns whether the service is known not to run as it should. */
  default boolean isUnavailable() {
    return switch (this) {
      case Unknown _, Inspecting _, Verifying _, Running _, Removed _, Unhealthy _ -> false;
      case InTransition p -> p.failed;
      case Launching p -> p.purpose == Launching.Purpose.START;
      case Stopped _, Unresponsive _, Aborting _, Broken _, Stopping _, Stuck _ -> true;
    };
  }

  /** Returns whether the service has failed or is being stopped, and is not down yet. */
  default boolean isStoppingOrMustStop() {
    return isUnavailable()
        && !(this instanceof Stopped || this instanceof Launching || this instanceof InTransition);
  }

  /** Returns whether a {@link Recheck} may run: no start, stop or first inspection is under way. */
  default boolean allowsRecheck() {
    return !(this instanceof Timed || this instanceof Unknown);
  }

  /** Returns whether the service was inspected since the beacon started. */
  default boolean isInspected() {
    return switch (this) {
      case Unknown p -> p.wasInconclusive;
      case Inspecting _ -> false;
      case Idle _, Launching _, Aborting _, Verifying _, Running _, Removed _ -> true;
      case Unhealthy _, Broken _, Stopping _, Stuck _ -> true;
    };
  }
}
