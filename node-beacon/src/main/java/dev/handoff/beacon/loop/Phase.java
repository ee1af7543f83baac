package dev.handoff.beacon.loop;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a service is in its life. Every moment is in the loop's nanoseconds.
 *
 * <pre>
 * Unlearned ⇄ Inspecting ──────────────┐
 *                 │ stopped            │ runs
 *                 ▼                    ▼
 *              Stopped → Launching → Proving → Running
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
 * Inspecting → InTransition → Launching or Stopping
 * Inspecting → Unresponsive → Stopping
 * Stopped, InTransition, Unresponsive → whatever a {@link Recheck} finds
 * </pre>
 */
sealed interface Phase {

  /** How long the end of something that was killed is waited for. */
  Duration KILL_LIMIT = Duration.ofSeconds(2);

  /** How long an inspection may take at least, and how long it may delay a stop. */
  Duration INSPECTION_LIMIT = Duration.ofSeconds(10);

  /**
   * How long something that was {@link Removed} may take to be back: longer than a metadata service
   * that does not answer is asked whether an address is still this node's.
   */
  Duration PUT_BACK_LIMIT = Duration.ofSeconds(8);

  /** How often whatever is under way is looked at, at least. */
  Duration LOOKS = Duration.ofSeconds(1);

  /**
   * How long an inspection may take. It runs the service's own check, so it gets that monitor's
   * timeout, like a probe in Pacemaker; without such a monitor, the start timeout.
   */
  static Duration inspectionLimit(Service spec) {
    Duration limit =
        spec.monitors().stream()
            .filter(monitor -> monitor.check() instanceof Monitor.Check.Own)
            .map(Monitor::timeout)
            .max(Duration::compareTo)
            .orElse(spec.startTimeout());
    return limit.compareTo(INSPECTION_LIMIT) > 0 ? limit : INSPECTION_LIMIT;
  }

  /**
   * Nobody has looked yet whether it runs, or looking did not tell.
   *
   * @param tried looking did not tell
   */
  record Unlearned(long tryAt, boolean tried) implements Phase {}

  record Inspecting(long task, long deadline) implements Timed {
    @Override
    public Duration limit(Service spec) {
      return inspectionLimit(spec);
    }

    /** Whether a stop need not wait for the answer any longer. */
    boolean isSlow(Service spec, long now) {
      return deadline - now <= Nanos.of(limit(spec).minus(INSPECTION_LIMIT));
    }

    @Override
    public Inspecting without(Pause pause, Service spec) {
      return new Inspecting(task, Nanos.after(deadline, pause.atMost()));
    }
  }

  /** No action and no monitor runs, so a {@link Recheck} observes the service. */
  sealed interface Idle extends Phase {}

  /** Nothing of it runs. */
  record Stopped() implements Idle {}

  /** It was found while its supervisor starts or stops it. */
  record InTransition() implements Idle {}

  /** Its inspection timed out. As in Pacemaker, it is stopped before it is started. */
  record Unresponsive() implements Idle {}

  /**
   * The start action is under way.
   *
   * @param killed it was forced to end, and only its end is waited for
   * @param disturbed the machine stood still for so long meanwhile that the start may have been
   *     given up by somebody who measured that time as well, such as systemd
   * @param putBack it was {@link Removed}
   */
  record Launching(long task, long deadline, boolean killed, boolean disturbed, boolean putBack)
      implements Timed {
    @Override
    public Duration limit(Service spec) {
      if (killed) {
        return KILL_LIMIT;
      }
      return putBack ? PUT_BACK_LIMIT : spec.startTimeout();
    }

    @Override
    public Launching without(Pause pause, Service spec) {
      long length = killed ? pause.surely() : pause.atMost();
      boolean mayHaveRunOut = disturbed || pause.ranOut(spec.startTimeout());
      return new Launching(task, Nanos.after(deadline, length), killed, mayHaveRunOut, putBack);
    }
  }

  /**
   * Started, but its monitors have not all agreed yet.
   *
   * @param instance the start that brought it up
   */
  record Proving(long instance, long deadline) implements Timed {
    @Override
    public Duration limit(Service spec) {
      return spec.startTimeout();
    }

    @Override
    public Proving without(Pause pause, Service spec) {
      return new Proving(instance, Nanos.after(deadline, pause.atMost()));
    }
  }

  /**
   * It runs.
   *
   * @param instance the start that brought it up, or the inspection that found it
   */
  record Running(long instance, long since) implements Phase {}

  /**
   * Another program has taken it away, or the kernel has because its lease ended. As soon as its
   * group may start it, it is put back; until then nothing that depends on it is stopped.
   */
  record Removed() implements Phase {}

  /** It has failed; what may be left of it must be stopped before it is started again. */
  record Broken() implements Phase {}

  /**
   * The stop action is under way.
   *
   * @param failure why it did not stop when asked, and is being killed; null: it is only asked
   */
  record Stopping(long task, long deadline, @Nullable String failure) implements Timed {
    @Override
    public Duration limit(Service spec) {
      return failure != null ? KILL_LIMIT : spec.stopTimeout();
    }

    /** Others may be waiting for the end of a stop, so it gets no more than what is sure. */
    @Override
    public Stopping without(Pause pause, Service spec) {
      return new Stopping(task, Nanos.after(deadline, pause.surely()), failure);
    }
  }

  /** It did not stop, even when killed. */
  record Stuck(long retryAt) implements Phase {}

  /**
   * Something is under way that may take so long and no longer. Only time in which the beacon could
   * have watched it counts: a machine that stands still makes nobody late.
   */
  sealed interface Timed extends Phase {

    long deadline();

    /** How long it may take. */
    Duration limit(Service spec);

    /** The same with the time of the standstill left out. */
    Timed without(Pause pause, Service spec);

    /**
     * When to look again: soon, because the time until then counts even if the machine stands still
     * in it.
     */
    default long nextLook(Service spec, long now) {
      long soon = Math.min(Nanos.of(LOOKS), Nanos.of(limit(spec)) / 4);
      return Math.min(deadline(), Nanos.after(now, soon));
    }
  }

  /** Whether the service runs, and this start or inspection is the one that brought it up. */
  default boolean isInstance(long task) {
    return switch (this) {
      case Proving p -> p.instance == task;
      case Running p -> p.instance == task;
      case Unlearned _, Inspecting _, Idle _, Launching _ -> false;
      case Removed _, Broken _, Stopping _, Stuck _ -> false;
    };
  }

  /** Whether it is known that the service does not run as it should. */
  default boolean isOut() {
    return switch (this) {
      case Unlearned _, Inspecting _, Proving _, Running _, Removed _, InTransition _ -> false;
      case Launching p -> !p.putBack;
      case Stopped _, Unresponsive _, Broken _, Stopping _, Stuck _ -> true;
    };
  }

  /** Whether it was looked at since the beacon began. */
  default boolean isLearned() {
    return switch (this) {
      case Unlearned p -> p.tried;
      case Inspecting _ -> false;
      case Idle _, Launching _, Proving _, Running _, Removed _ -> true;
      case Broken _, Stopping _, Stuck _ -> true;
    };
  }
}
