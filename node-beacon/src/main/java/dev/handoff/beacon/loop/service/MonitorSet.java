package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.Pause;
import dev.handoff.events.spec.Monitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Schedules one target's monitors and keeps their latest results. Runs of one monitor never
 * overlap.
 *
 * <p>A {@code start-delay} postpones a monitor's first run, and the service counts as up without
 * it. Pacemaker also considers a resource started when its start ends, and only then passes a
 * delayed monitor to the executor, whether the resource was started or found running.
 */
public final class MonitorSet {

  /** Monitor interval while the service is coming up. */
  static final Duration VERIFYING_INTERVAL = Duration.ofMillis(100);

  /** Monitor interval while a failed service waits for its restart. */
  static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(1);

  /** Result of one run. */
  record Verdict(Monitor monitor, TaskResult outcome) {
    /** Returns whether a check has failed that looks for the process, and sends it no request. */
    boolean showsAnExit() {
      return switch (monitor.check()) {
        case Monitor.Check.Own _, Monitor.Check.PidFile _, Monitor.Check.Processes _ ->
            outcome instanceof TaskResult.Failed;
        default -> false;
      };
    }
  }

  private final List<Round> rounds = new ArrayList<>();

  /** The checks that have not passed on any node by the plan, and those that have here since. */
  private List<Monitor.Check> unproven = List.of();

  private final Set<Monitor.Check> passedHere = new HashSet<>();

  /** The interval of monitors that have yet to pass; null: the service is up. */
  private @Nullable Duration polling;

  /** Polls a newly started service at a short interval, after any start delay. */
  void beginVerifying(List<Monitor> monitors, long nowNanos) {
    rounds.clear();
    monitors.forEach(
        monitor -> rounds.add(new Round(monitor, Nanos.after(nowNanos, monitor.delay()))));
    polling = VERIFYING_INTERVAL;
  }

  /** Polls a service that has failed, until its monitors pass again. */
  void awaitRecovery(long nowNanos) {
    polling = RECOVERY_INTERVAL;
    for (Round round : rounds) {
      if (round.last instanceof TaskResult.Failed || round.nextRunNanos == Nanos.NEVER) {
        round.nextRunNanos = Math.min(round.nextRunNanos, Nanos.after(nowNanos, polling));
      }
    }
  }

  /** Makes each monitor due now whose last run has failed. */
  void repeatFailedChecks(long nowNanos) {
    for (Round round : rounds) {
      if (round.last instanceof TaskResult.Failed) {
        round.nextRunNanos = nowNanos;
      }
    }
  }

  /** Monitors a running service, after any start delay. */
  public void beginWatching(List<Monitor> monitors, long nowNanos) {
    beginVerifying(monitors, nowNanos);
    polling = null;
  }

  /**
   * Notes which checks have not passed on any node. One that has only failed here is run again as
   * soon as it has passed elsewhere, because its failure counts from then on.
   */
  void configure(List<Monitor.Check> unprovenChecks, long nowNanos) {
    passedHere.retainAll(unprovenChecks);
    unproven = unprovenChecks;
    for (Round round : rounds) {
      if (round.excused != null && !isUnproven(round)) {
        round.nextRunNanos = Math.min(round.nextRunNanos, nowNanos);
      }
    }
  }

  private boolean isUnproven(Round round) {
    Monitor.Check check = round.monitor.check();
    return unproven.contains(check) && !passedHere.contains(check);
  }

  /** Returns whether an unproven check has no result yet. */
  boolean isProving() {
    for (Round round : rounds) {
      if (round.last == null && isUnproven(round)) {
        return true;
      }
    }
    return false;
  }

  /** Returns how an unproven check has failed, or null. A service that starts still has time. */
  @Nullable String neverPassed() {
    for (Round round : rounds) {
      if (round.excused != null && polling == null) {
        return round.excused;
      }
    }
    return null;
  }

  /** Switches to the normal intervals once the service is up. */
  void verified() {
    polling = null;
    for (Round round : rounds) {
      if (!round.isWaiting()) {
        round.nextRunNanos = Nanos.after(round.beganNanos, round.monitor.interval());
      }
    }
  }

  /** Stops watching. */
  public void end(Outbox out) {
    rounds.forEach(round -> round.abandon(out));
    rounds.clear();
  }

  /** Abandons and repeats the checks after the beacon was paused. */
  public void reset(long nowNanos, Outbox out) {
    for (Round round : rounds) {
      round.abandon(out);
      if (!round.isWaiting()) {
        round.nextRunNanos = nowNanos;
      }
    }
  }

  /**
   * Runs the monitors now because the service's supervisor reports it down. A check in flight may
   * predate that, so it is repeated. A failure is then no hiccup, and counts whatever {@code fall}
   * is.
   *
   * <p>The monitors may all pass although the unit is dead, for example if they ask another host.
   * So the built-in check is added to them until it passes.
   */
  void confirmDown(long nowNanos) {
    List<Monitor> monitors = rounds.stream().map(round -> round.monitor).toList();
    if (monitors.stream().noneMatch(monitor -> monitor.check() instanceof Monitor.Check.Own)) {
      Round confirmation = new Round(Monitor.builtInBeside(monitors), nowNanos);
      confirmation.temporary = true;
      rounds.add(confirmation);
    }
    for (Round round : rounds) {
      round.reportedDown = true;
      if (round.task != 0) {
        round.again = true;
      } else if (!round.isWaiting()) {
        round.nextRunNanos = nowNanos;
      }
    }
  }

  /** Returns whether the check that {@link #confirmDown} has added has yet to pass. */
  boolean isConfirmingDown() {
    return rounds.stream().anyMatch(round -> round.temporary);
  }

  /**
   * Accounts for a pause. It can make a running check fail, even one with its own timer, so such a
   * failure is retried once.
   */
  void onPause(Pause pause) {
    for (Round round : rounds) {
      if (round.task != 0 && pause.matters(round.monitor.timeout())) {
        round.deadlineNanos = Nanos.after(round.deadlineNanos, pause.atMostNanos());
        round.disturbed = true;
      }
    }
  }

  /**
   * Runs due monitors and abandons those that timed out.
   *
   * @return the timeout failures
   */
  public List<Verdict> advance(MonitorTarget target, long nowNanos, Outbox out) {
    List<Verdict> late = new ArrayList<>();
    for (Round round : rounds) {
      if (round.task != 0 && nowNanos >= round.deadlineNanos) {
        round.abandon(out);
        Verdict verdict = conclude(round, TaskResult.timedOut(round.monitor.timeout()), nowNanos);
        if (verdict != null) {
          late.add(verdict);
        }
      }
      if (round.task == 0 && nowNanos >= round.nextRunNanos) {
        round.run(target, nowNanos, out);
      }
    }
    return late;
  }

  /** Records a result. Returns null if it is unexpected or the check is retried. */
  public @Nullable Verdict finished(long task, TaskResult outcome, long nowNanos) {
    for (Round round : List.copyOf(rounds)) {
      if (round.task == task) {
        round.task = 0;
        if (round.temporary && !round.again && outcome instanceof TaskResult.Ok) {
          rounds.remove(round);
        }
        return conclude(round, outcome, nowNanos);
      }
    }
    return null;
  }

  /** Returns whether every monitor passed its last run, except those still delayed. */
  public boolean allOk() {
    return rounds.stream().allMatch(r -> r.isWaiting() || r.last instanceof TaskResult.Ok);
  }

  /** Returns whether every monitor past its delay has a result that is not a failure. */
  boolean noneFailed() {
    return rounds.stream()
        .filter(round -> !round.isWaiting())
        .noneMatch(round -> round.last == null || round.last instanceof TaskResult.Failed);
  }

  /** Returns the failure of a monitor's last run, or null. */
  public TaskResult.@Nullable Failed failure() {
    for (Round round : rounds) {
      if (round.last instanceof TaskResult.Failed failed) {
        return failed;
      }
    }
    return null;
  }

  /** Returns the time since the start of the first of the checks that have now failed in a row. */
  Duration failingFor(long nowNanos) {
    long sinceNanos = nowNanos;
    for (Round round : rounds) {
      if (round.failures > 0) {
        sinceNanos = Math.min(sinceNanos, round.failingSinceNanos);
      }
    }
    return Duration.ofNanos(nowNanos - sinceNanos);
  }

  /** Returns whether a monitor waits for its first pass after a restart from outside. */
  boolean awaitsRestartFromOutside() {
    return rounds.stream().anyMatch(round -> TaskResult.RESTARTING.equals(round.last));
  }

  TaskResult.@Nullable Unknown unknown() {
    for (Round round : rounds) {
      if (round.last instanceof TaskResult.Unknown unknown) {
        return unknown;
      }
    }
    return null;
  }

  /** Returns the warning of a monitor whose last run passed, or null. */
  @Nullable String warning() {
    for (Round round : rounds) {
      if (round.last instanceof TaskResult.Ok(String detail) && !detail.isEmpty()) {
        return detail;
      }
    }
    return null;
  }

  public long nextWakeNanos() {
    long wakeNanos = Nanos.NEVER;
    for (Round round : rounds) {
      wakeNanos = Math.min(wakeNanos, round.task == 0 ? round.nextRunNanos : round.deadlineNanos);
    }
    return wakeNanos;
  }

  private @Nullable Verdict conclude(Round round, TaskResult result, long nowNanos) {
    TaskResult outcome = round.withTarget(result);
    if (outcome instanceof TaskResult.Failed && round.disturbed && !round.repeated) {
      round.repeated = true;
      round.nextRunNanos = nowNanos;
      return null;
    }
    round.repeated = false;
    if (round.failures == 0) {
      round.failingSinceNanos = round.beganNanos;
    }
    round.failures =
        outcome instanceof TaskResult.Failed && polling == null ? round.failures + 1 : 0;
    Monitor.Retry retry = round.monitor.retry();
    boolean down = round.reportedDown;
    round.reportedDown &= round.again;
    if (retry != null && !down && round.failures > 0 && round.failures < retry.fall()) {
      round.again = false;
      round.nextRunNanos = Nanos.after(round.beganNanos, retry.interval());
      return null;
    }
    outcome = unlessUnproven(round, outcome);
    round.last = outcome;
    Duration interval = round.monitor.interval();
    boolean again = round.again;
    round.again = false;
    if (again) {
      round.nextRunNanos = nowNanos;
    } else if (polling == null) {
      round.nextRunNanos = Nanos.after(round.beganNanos, interval);
    } else if (outcome instanceof TaskResult.Ok) {
      // A failed service may wait for minutes, and a check that passes now may find it dead later.
      round.nextRunNanos =
          polling.equals(RECOVERY_INTERVAL) ? Nanos.after(nowNanos, interval) : Nanos.NEVER;
    } else {
      long pauseNanos = Math.min(Nanos.of(interval), Nanos.of(polling));
      round.nextRunNanos = Nanos.after(nowNanos, pauseNanos);
    }
    return new Verdict(round.monitor, outcome);
  }

  /**
   * A spec has a typo in a port. Its check would fail on every node, and restart services that
   * work. So the outcome of a check is unknown until it has passed somewhere.
   */
  private TaskResult unlessUnproven(Round round, TaskResult outcome) {
    if (outcome instanceof TaskResult.Failed failed && isUnproven(round)) {
      round.excused = Objects.requireNonNullElse(round.excused, failed.detail());
      return new TaskResult.Unknown("its monitor has never passed: " + failed.detail());
    }
    if (outcome instanceof TaskResult.Ok && isUnproven(round)) {
      passedHere.add(round.monitor.check());
    }
    round.excused = null;
    return outcome;
  }

  /** One monitor. */
  private static final class Round {
    final Monitor monitor;
    long nextRunNanos;

    /** Start of the last run. */
    long beganNanos;

    /** The run in flight; zero if none. */
    long task;

    long deadlineNanos;

    /** The monitor has run at least once: the delay of its first run is over. */
    boolean hasRun;

    /** The spec does not have this monitor. It ends with its first pass. */
    boolean temporary;

    /** Run again as soon as the current run ends. */
    boolean again;

    /** The service's supervisor has reported it down, and no later run has ended yet. */
    boolean reportedDown;

    /** The machine was paused during the current run. */
    boolean disturbed;

    /** The previous run failed during a pause, so this one counts. */
    boolean repeated;

    /** The first failure that did not count because the check is unproven; null: none. */
    @Nullable String excused;

    /** Failed checks in a row since the service came up. */
    long failures;

    /** The start of the first of them. */
    long failingSinceNanos;

    @Nullable TaskResult last;

    Round(Monitor monitor, long firstRunNanos) {
      this.monitor = monitor;
      this.nextRunNanos = firstRunNanos;
    }

    /** Returns whether the monitor's start delay is still running. */
    boolean isWaiting() {
      return !hasRun && !monitor.delay().isZero();
    }

    void run(MonitorTarget target, long nowNanos, Outbox out) {
      beganNanos = nowNanos;
      hasRun = true;
      disturbed = false;
      task = out.nextTask();
      var action = new Action.RunMonitor(task, target, monitor);
      deadlineNanos = Nanos.after(nowNanos, action.timeToAnswer());
      out.add(action);
    }

    void abandon(Outbox out) {
      if (task != 0) {
        out.add(new Action.Abandon(task));
        task = 0;
        again = false;
      }
    }

    /** Adds the URL or port to a failure. */
    TaskResult withTarget(TaskResult outcome) {
      String target = monitor.check().target();
      return target != null
              && outcome instanceof TaskResult.Failed failed
              && failed.recovery() != TaskResult.Recovery.RESTORE
          ? new TaskResult.Failed(failed.detail() + " at " + target, failed.recovery())
          : outcome;
    }
  }
}
