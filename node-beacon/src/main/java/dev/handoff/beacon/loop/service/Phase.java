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
 *                 │ still there after a kill
 *                 ▼
 *               Stuck → Stopping again, after a while
 *
 *             Running → Removed → Launching again, while its dependents keep running
 *
 * Verifying, Running → Unhealthy → Running again, or Broken when the restart is due
 * Launching → Launching, overdue, if a unit is still starting at its timeout
 * Launching → Aborting → Broken, if the start takes too long or is no longer wanted
 * Inspecting, Running → InTransition → Launching or Stopping
 * Inspecting → Unresponsive → Stopping
 * Stopped, InTransition, Unresponsive → the phase that a {@link Recheck} finds
 * Unhealthy, Broken, Removed, Stuck → the same, while the service is unmanaged
 * </pre>
 */
sealed interface Phase {

  /** How long to wait for a killed task to end. */
  Duration KILL_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The minimum timeout of an inspection. It is also the longest time that a stop waits for a
   * running inspection.
   */
  Duration MIN_INSPECTION_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Timeout for restoring a {@link Removed} service. It exceeds the timeout of the metadata query
   * that checks whether the node still has the address.
   */
  Duration RESTORE_TIMEOUT = Duration.ofSeconds(8);

  /**
   * The longest time between two wake-ups of the loop while a service is in a phase with a timeout.
   */
  Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * Returns the timeout for inspecting a service, which is at least {@link
   * #MIN_INSPECTION_TIMEOUT}. An inspection runs the service's built-in check, so it gets the
   * timeout of that monitor, like a probe in Pacemaker. If the service has no such monitor, the
   * start timeout applies.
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
   * The beacon does not know yet whether the service is running.
   *
   * @param wasInconclusive whether an inspection has already run and was inconclusive
   */
  record Unknown(long inspectAtNanos, boolean wasInconclusive) implements Phase {}

  record Inspecting(long task, long deadlineNanos) implements Timed {
    @Override
    public Duration timeout(Service spec) {
      return inspectionTimeout(spec);
    }

    /**
     * Returns whether the inspection has run for so long that a stop should no longer wait for its
     * result.
     */
    boolean isTooSlowToAwait(Service spec, long nowNanos) {
      return deadlineNanos - nowNanos <= Nanos.of(timeout(spec).minus(MIN_INSPECTION_TIMEOUT));
    }

    @Override
    public Inspecting withPauseExcluded(Pause pause, Service spec) {
      return new Inspecting(task, Nanos.after(deadlineNanos, pause.atMostNanos()));
    }
  }

  /**
   * A phase in which no action and no monitor runs, so that only a periodic {@link Recheck} notices
   * a change in the service's state.
   */
  sealed interface Idle extends Phase {}

  /** The service is fully stopped. */
  record Stopped() implements Idle {}

  /**
   * A supervisor such as systemd is starting or stopping the service. If the beacon starts the
   * service in this phase, it waits for a start that is under way instead of starting the service
   * again.
   *
   * @param failed whether the transition has made a monitor fail, so that the service's dependents
   *     must restart
   */
  record InTransition(boolean failed) implements Idle {}

  /**
   * The service's inspection timed out. As in Pacemaker, the service is stopped before it is
   * started.
   */
  record Unresponsive() implements Idle {}

  /**
   * The service's start action is running.
   *
   * @param pausedDuringStart whether the machine was paused for so long that another program, such
   *     as systemd, may have timed out the start
   * @param startedAtNanos the time at which the action started, plus the length of any pauses since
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
      /** A normal start of a service that is down, and whose dependents are down too. */
      START,
      /**
       * A start that replaces a process which was alive but failed its monitors, while clients wait
       * for the service. Such a restart often does not help, so the monitors get less time to pass.
       */
      REPLACE,
      /**
       * The restoration of an address that was {@link Removed}, while its dependents keep running.
       */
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

    /** Returns a copy with the given deadline. */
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
     * Returns the task number that identifies the running instance of the service. It is the number
     * of the start action, or of the inspection that found the service running.
     */
    long instance();
  }

  /**
   * The service has started, but not all of its monitors have passed yet.
   *
   * @param instance the task number of the start action
   * @param shortenedTimeout the time that the monitors get after the start action if that ends
   *     before the start timeout, or else null
   */
  record Verifying(long instance, long deadlineNanos, @Nullable Duration shortenedTimeout)
      implements Monitored, Timed {

    /** Returns the phase in which the monitors get a full start timeout from now. */
    static Verifying startingNow(long instance, Service spec, long nowNanos) {
      return new Verifying(instance, Nanos.after(nowNanos, spec.startTimeout()), null);
    }

    @Override
    public Duration timeout(Service spec) {
      return shortenedTimeout == null ? spec.startTimeout() : shortenedTimeout;
    }

    @Override
    public Verifying withPauseExcluded(Pause pause, Service spec) {
      return new Verifying(
          instance, Nanos.after(deadlineNanos, pause.atMostNanos()), shortenedTimeout);
    }
  }

  /**
   * The service is running.
   *
   * @param instance the task number of the start action, or of the inspection that found the
   *     service running
   */
  record Running(long instance, long sinceNanos) implements Monitored {}

  /**
   * An address is missing from its interface, because another program removed it or its lease
   * expired. The address is restored as soon as its group allows a start, and its dependents keep
   * running meanwhile.
   */
  record Removed() implements Phase {}

  /**
   * A monitor fails, but the service's restart is not due yet. The service is left running
   * meanwhile, because it may still serve some requests, or recover when a dependency returns.
   *
   * @param instance the task number of the start action, or of the inspection that found the
   *     service running
   * @param startTimedOut whether the monitors have never all passed since the service was started
   */
  record Unhealthy(long instance, boolean startTimedOut) implements Monitored {}

  /** The service has failed and must be stopped before it is started again. */
  record Broken() implements Phase {}

  /**
   * The stop action is running.
   *
   * @param failure why the graceful stop failed and was followed by a kill, or null while the
   *     graceful stop is still running
   * @param isRetry whether the previous stop has failed and left the service {@link Stuck}
   */
  record Stopping(long task, long deadlineNanos, @Nullable String failure, boolean isRetry)
      implements Timed {
    @Override
    public Duration timeout(Service spec) {
      return failure != null ? KILL_TIMEOUT : spec.stopTimeout();
    }

    /**
     * Returns a copy whose deadline is extended by only the minimum length of the pause, because
     * other services or nodes may be waiting for the stop. The expiry of the {@code Lease} applies
     * regardless.
     */
    @Override
    public Stopping withPauseExcluded(Pause pause, Service spec) {
      return new Stopping(task, Nanos.after(deadlineNanos, pause.atLeastNanos()), failure, isRetry);
    }
  }

  /** The service did not stop, even when killed. */
  record Stuck(long retryAtNanos) implements Phase {}

  /** A phase with a timeout. Time during which the machine was paused does not count. */
  sealed interface Timed extends Phase {

    long deadlineNanos();

    /** Returns how long the given service may stay in this phase. */
    Duration timeout(Service spec);

    /** Returns a copy with the deadline extended by the pause. */
    Timed withPauseExcluded(Pause pause, Service spec);

    /**
     * Returns the time at which the loop should next wake up during this phase. Wake-ups are
     * frequent, because a pause of the machine is detected, and excluded from the timeout, only if
     * it delays a wake-up.
     */
    default long nextPollNanos(Service spec, long nowNanos) {
      long soonNanos = Math.min(Nanos.of(POLL_INTERVAL), Nanos.of(timeout(spec)) / 4);
      return Math.min(deadlineNanos(), Nanos.after(nowNanos, soonNanos));
    }
  }

  /**
   * Returns whether the service is known to be unavailable to its dependents, for example because
   * it is stopped, broken or still launching.
   */
  default boolean isUnavailable() {
    return switch (this) {
      case Unknown _, Inspecting _, Verifying _, Running _, Removed _, Unhealthy _ -> false;
      case InTransition p -> p.failed;
      case Launching p -> p.purpose != Launching.Purpose.RESTORE;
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
