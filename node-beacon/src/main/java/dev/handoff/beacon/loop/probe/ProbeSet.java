package dev.handoff.beacon.loop.probe;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the plan's probes and publishes their results as node attributes.
 *
 * <ul>
 *   <li>The first value is published at once. Later values must last for {@code dampen}, so a
 *       single lost ping moves nothing.
 *   <li>If a probe cannot run, its last value stays for {@link #INTERVALS_UNTIL_STALE} intervals,
 *       but at least for {@link #MIN_TIME_UNTIL_STALE}. Then the attribute is removed as stale.
 *   <li>Runs of one probe never overlap.
 * </ul>
 */
public final class ProbeSet {

  static final int INTERVALS_UNTIL_STALE = 10;
  public static final Duration MIN_TIME_UNTIL_STALE = Duration.ofMinutes(10);

  /**
   * How long a probe that has worked must be unable to run before its error is reported. A few
   * missed runs do no harm, because the last value stays.
   */
  private static final Duration TIME_UNTIL_REPORTED = Duration.ofMinutes(1);

  private List<ProbeState> probeStates = List.of();

  /**
   * Applies a plan's probes. Unchanged probes continue. A changed probe keeps its value until its
   * next result.
   */
  public void configure(List<Probe> probes, long nowNanos, Outbox out) {
    List<ProbeState> previousStates = probeStates;
    List<ProbeState> next = new ArrayList<>();
    for (Probe probe : probes) {
      ProbeState existing =
          previousStates.stream()
              .filter(state -> state.probe.name().equals(probe.name()))
              .findFirst()
              .orElse(null);
      next.add(
          existing != null && existing.probe.equals(probe)
              ? existing
              : new ProbeState(probe, existing, nowNanos));
    }
    previousStates.stream()
        .filter(state -> !next.contains(state))
        .forEach(state -> state.cancelRun(out));
    probeStates = next;
  }

  /** Abandons and repeats the probes after the beacon was paused. */
  public void resetAfterPause(long nowNanos, Outbox out) {
    for (ProbeState state : probeStates) {
      state.cancelRun(out);
      state.nextRunNanos = nowNanos;
      state.pendingValue = null;
    }
  }

  /** Records the result of a probe. Ignores the result if no probe is waiting for that task. */
  public void onProbeResult(long task, Measurement measurement, long nowNanos, Outbox out) {
    for (ProbeState state : probeStates) {
      if (state.task == task) {
        state.recordResult(measurement, nowNanos, out);
      }
    }
  }

  /**
   * Starts the probes that are due, cancels those that have timed out, and publishes each new value
   * that has lasted for its {@code dampen} time.
   */
  public void advance(long nowNanos, Outbox out) {
    for (ProbeState state : probeStates) {
      state.advance(nowNanos, out);
    }
  }

  /** Returns the published attributes. */
  public Map<String, String> attributes() {
    Map<String, String> attributes = new TreeMap<>();
    for (ProbeState state : probeStates) {
      if (state.publishedValue != null) {
        attributes.put(state.probe.name(), state.publishedValue);
      }
    }
    return attributes;
  }

  /**
   * Returns the {@linkplain dev.handoff.events.BeaconReport#wavering groups} whose {@code follows}
   * check has just started to fail on this node: it passed before, and has since failed fewer than
   * {@link Probe.Primary#FAILURES_IN_A_TIE} times in a row, or for less than {@link
   * Probe.Primary#FAILING_TIME_IN_A_TIE}.
   */
  public List<String> waveringGroups() {
    List<String> groups = new ArrayList<>();
    for (ProbeState state : probeStates) {
      if (state.probe instanceof Probe.Primary primary && state.isWavering) {
        groups.add(primary.group());
      }
    }
    return groups;
  }

  /** Returns why the last {@code follows} check did not pass, by group. */
  public Map<String, String> notPrimaryReasons() {
    Map<String, String> reasons = new TreeMap<>();
    for (ProbeState state : probeStates) {
      if (state.probe instanceof Probe.Primary primary && state.lastError != null) {
        reasons.put(primary.group(), state.lastError);
      }
    }
    return reasons;
  }

  /**
   * Returns the error of each probe that has never worked or has stopped working, by the probe's
   * name. A {@code follows} check is left out, because its attribute already says so.
   */
  public Map<String, String> errors() {
    Map<String, String> errors = new TreeMap<>();
    for (ProbeState state : probeStates) {
      if (!(state.probe instanceof Probe.Primary)
          && state.lastError != null
          && state.isErrorLasting) {
        errors.put(state.probe.name(), state.lastError);
      }
    }
    return errors;
  }

  /**
   * Returns whether any node attribute is undefined only because the first run of its probe has not
   * finished yet.
   */
  public boolean isAwaitingFirstResult() {
    for (ProbeState state : probeStates) {
      if (!state.hasFinishedOnce && state.publishedValue == null) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether every probe has finished at least one run. */
  public boolean haveAllProbesRun() {
    return probeStates.stream().allMatch(state -> state.hasFinishedOnce);
  }

  public long nextWakeNanos() {
    long wakeNanos = Nanos.NEVER;
    for (ProbeState state : probeStates) {
      wakeNanos = Math.min(wakeNanos, state.nextWakeNanos());
    }
    return wakeNanos;
  }

  /** The schedule and the published value of one probe. */
  private static final class ProbeState {
    final Probe probe;
    long nextRunNanos;

    /** The task number of the run in flight, or zero if the probe is not running. */
    long task;

    long runStartNanos;
    long deadlineNanos;
    boolean hasFinishedOnce;
    boolean hasMeasured;
    @Nullable String publishedValue;

    /**
     * A new value that will be published if it lasts for the {@code dampen} time, or null if there
     * is none.
     */
    @Nullable String pendingValue;

    long pendingValueDueNanos;

    /** When the last value becomes stale. */
    long staleAtNanos = Nanos.NEVER;

    /**
     * The number of runs since a {@code follows} check last passed, or at least {@link
     * Integer#MAX_VALUE} if it has never passed.
     */
    long runsSinceLastPass = Integer.MAX_VALUE;

    /** When the first run after the last pass began. */
    long failingSinceNanos;

    /** Whether this probe is among the {@link #waveringGroups}. */
    boolean isWavering;

    /**
     * Why the last run could not measure anything or found that this node is not the primary, or
     * null if the last run produced a value.
     */
    @Nullable String lastError;

    /** When the current series of runs that could not measure anything began. */
    long errorSinceNanos;

    /** Whether {@link #lastError} is more than a few missed runs of a probe that has worked. */
    boolean isErrorLasting;

    ProbeState(Probe probe, @Nullable ProbeState previous, long firstRunNanos) {
      this.probe = probe;
      this.nextRunNanos = firstRunNanos;
      if (previous != null) {
        publishedValue = previous.publishedValue;
        staleAtNanos = previous.staleAtNanos;
      }
    }

    long nextWakeNanos() {
      long runWakeNanos = task == 0 ? nextRunNanos : deadlineNanos;
      return Math.min(
          Math.min(runWakeNanos, staleAtNanos),
          pendingValue == null ? Nanos.NEVER : pendingValueDueNanos);
    }

    void advance(long nowNanos, Outbox out) {
      if (task != 0 && nowNanos >= deadlineNanos) {
        cancelRun(out);
        String roundTimeout = Durations.format(probe.timing().timeout());
        // Treat the timeout of a pass-or-fail check as a failure. If the result were "unknown", a
        // hung check would keep its last successful value for a while.
        String timeoutDetail = "no result within " + roundTimeout;
        if (probe instanceof Probe.Primary) {
          recordResult(new Measurement.NotPrimary(timeoutDetail), nowNanos, out);
        } else if (Probe.Command.publishesExitCode(probe)) {
          recordResult(new Measurement.Value("0"), nowNanos, out);
        } else {
          recordResult(new Measurement.Unknown(timeoutDetail), nowNanos, out);
        }
      }
      if (pendingValue != null && nowNanos >= pendingValueDueNanos) {
        publishedValue = pendingValue;
        pendingValue = null;
      }
      if (nowNanos >= staleAtNanos) {
        staleAtNanos = Nanos.NEVER;
        publishedValue = null;
        pendingValue = null;
        out.warn("%s is not defined any more: it could not be measured".formatted(probe.title()));
      }
      if (task == 0 && nowNanos >= nextRunNanos) {
        startProbeRun(nowNanos, out);
      }
    }

    private void startProbeRun(long nowNanos, Outbox out) {
      runStartNanos = nowNanos;
      nextRunNanos = Nanos.after(nowNanos, probe.timing().interval());
      deadlineNanos = Nanos.after(nowNanos, timeoutForWholeRun(probe));
      task = out.nextTask();
      out.add(new Action.RunProbe(task, probe));
    }

    void recordResult(Measurement measurement, long nowNanos, Outbox out) {
      task = 0;
      hasFinishedOnce = true;
      updateWavering(measurement.equals(new Measurement.Value(Probe.Primary.PASSES)));
      switch (measurement) {
        case Measurement.Value measured -> {
          lastError = null;
          publishWithDampening(measured.value(), nowNanos, true);
        }
        case Measurement.NotPrimary failed -> {
          lastError = failed.detail();
          publishWithDampening(Probe.Primary.FAILS, nowNanos, true);
        }
        case Measurement.Level level -> {
          lastError = null;
          String previousValue = hasMeasured ? publishedValue : null;
          publishWithDampening(
              LevelBuckets.toAttributeValue(probe, level.percent(), previousValue),
              nowNanos,
              false);
        }
        case Measurement.Unknown unknown -> {
          errorSinceNanos = lastError == null ? nowNanos : errorSinceNanos;
          isErrorLasting =
              !hasMeasured || nowNanos - errorSinceNanos >= TIME_UNTIL_REPORTED.toNanos();
          if (!unknown.detail().equals(lastError)) {
            lastError = unknown.detail();
            out.warn("%s could not run: %s".formatted(probe.title(), lastError));
          }
          // Publish "unknown" instead of keeping the last value. Otherwise a previous primary whose
          // check cannot run would keep claiming the address.
          if (probe instanceof Probe.Primary) {
            publishWithDampening(Probe.Primary.UNKNOWN, nowNanos, true);
          }
        }
      }
    }

    private void updateWavering(boolean passed) {
      runsSinceLastPass = passed ? 0 : runsSinceLastPass + 1;
      if (runsSinceLastPass == 1) {
        failingSinceNanos = runStartNanos;
        isWavering = true;
      }
      // Compare the times at which the runs began, because their durations vary. With an interval
      // of one second, the third failure then always ends the wavering.
      boolean hasFailedLongEnough =
          runsSinceLastPass >= Probe.Primary.FAILURES_IN_A_TIE
              && runStartNanos - failingSinceNanos >= Probe.Primary.FAILING_TIME_IN_A_TIE.toNanos();
      isWavering &= !passed && !hasFailedLongEnough;
    }

    /**
     * Publishes the first measured value immediately, and schedules a changed value to be published
     * after the {@code dampen} time.
     *
     * @param restartDampening whether each different value restarts the wait. If false, the wait
     *     continues unless the published value is measured again. Percentages need false, because a
     *     steadily falling value would otherwise never be published
     */
    private void publishWithDampening(String value, long nowNanos, boolean restartDampening) {
      staleAtNanos = Nanos.after(nowNanos, timeUntilValueIsStale(probe.timing().interval()));
      if (publishedValue == null || !hasMeasured) {
        publishedValue = value;
        hasMeasured = true;
      } else if (value.equals(publishedValue)) {
        pendingValue = null;
      } else if (!value.equals(pendingValue)) {
        if (pendingValue == null || restartDampening) {
          pendingValueDueNanos = Nanos.after(nowNanos, probe.timing().dampen());
        }
        pendingValue = value;
      }
    }

    void cancelRun(Outbox out) {
      if (task != 0) {
        out.add(new Action.Abandon(task));
        task = 0;
      }
    }

    /**
     * Returns the timeout for one whole run of a probe. A probe other than a command or a {@code
     * follows} check gets 1.5 times its configured timeout, because each probed host may use the
     * full timeout.
     */
    private static Duration timeoutForWholeRun(Probe probe) {
      Duration timeout = probe.timing().timeout();
      return probe instanceof Probe.Command || probe instanceof Probe.Primary
          ? timeout
          : timeout.plus(timeout.dividedBy(2));
    }

    private static Duration timeUntilValueIsStale(Duration interval) {
      Duration intervals = interval.multipliedBy(INTERVALS_UNTIL_STALE);
      return intervals.compareTo(MIN_TIME_UNTIL_STALE) > 0 ? intervals : MIN_TIME_UNTIL_STALE;
    }
  }
}
