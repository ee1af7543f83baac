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
 *   <li>If a probe cannot run, its last value stays for {@link #INTERVALS_UNTIL_STALE} rounds, at
 *       least {@link #MIN_TIME_UNTIL_STALE}. Then the attribute is removed as stale.
 *   <li>Rounds of one probe never overlap.
 * </ul>
 */
public final class ProbeSet {

  static final int INTERVALS_UNTIL_STALE = 10;
  public static final Duration MIN_TIME_UNTIL_STALE = Duration.ofMinutes(10);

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

  /** Records a result. Ignores unexpected ones. */
  public void onProbeResult(long task, Measurement measurement, long nowNanos, Outbox out) {
    for (ProbeState state : probeStates) {
      if (state.task == task) {
        state.recordResult(measurement, nowNanos, out);
      }
    }
  }

  /** Runs due probes, abandons those that timed out, and publishes dampened values. */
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

  /** Returns the {@linkplain dev.handoff.events.BeaconReport#wavering wavering} groups. */
  public List<String> waveringGroups() {
    List<String> groups = new ArrayList<>();
    for (ProbeState state : probeStates) {
      if (state.probe instanceof Probe.Primary primary
          && state.runsSinceLastPass > 0
          && state.runsSinceLastPass < Probe.Primary.FAILURES_IN_A_TIE) {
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

  /** Whether an attribute is undefined only because its probe has not finished yet. */
  public boolean isAwaitingFirstResult() {
    for (ProbeState state : probeStates) {
      if (!state.hasFinishedOnce && state.publishedValue == null) {
        return true;
      }
    }
    return false;
  }

  /** Whether every probe has ended once. */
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

  /** One probe. */
  private static final class ProbeState {
    final Probe probe;
    long nextRunNanos;

    /** The round in flight; zero if none. */
    long task;

    long deadlineNanos;
    boolean hasFinishedOnce;
    boolean hasMeasured;
    @Nullable String publishedValue;

    /** A new value that is published if it lasts; null if none. */
    @Nullable String pendingValue;

    long pendingValueDueNanos;

    /** When the last value becomes stale. */
    long staleAtNanos = Nanos.NEVER;

    /** The results since a primary's check last passed; very many if it never has. */
    long runsSinceLastPass = Integer.MAX_VALUE;

    /** Why the last round could not run, or found no primary; null: neither. */
    @Nullable String lastError;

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
        // A check that hangs has failed. As "unknown" it would keep its last success for a while.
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
      nextRunNanos = Nanos.after(nowNanos, probe.timing().interval());
      deadlineNanos = Nanos.after(nowNanos, timeoutForWholeRun(probe));
      task = out.nextTask();
      out.add(new Action.RunProbe(task, probe));
    }

    void recordResult(Measurement measurement, long nowNanos, Outbox out) {
      task = 0;
      hasFinishedOnce = true;
      runsSinceLastPass =
          measurement.equals(new Measurement.Value(Probe.Primary.PASSES))
              ? 0
              : runsSinceLastPass + 1;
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
          if (!unknown.detail().equals(lastError)) {
            lastError = unknown.detail();
            out.warn("%s could not run: %s".formatted(probe.title(), lastError));
          }
          // A former primary must not go on claiming the address because its check cannot run.
          if (probe instanceof Probe.Primary) {
            publishWithDampening(Probe.Primary.UNKNOWN, nowNanos, true);
          }
        }
      }
    }

    /**
     * Publishes a value, now or after dampening.
     *
     * @param restartDampening whether each new value restarts the dampening. If false, it is enough
     *     that the published value does not return: a steadily falling level never stays the same
     *     for long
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

    /** Each host gets the probe's full timeout, so the round needs a little longer. */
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
