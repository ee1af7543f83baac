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
 *   <li>If a probe cannot run, its last value stays for {@link #HOLD_ROUNDS} rounds, at least
 *       {@link #MIN_HOLD}. Then the attribute is removed as stale.
 *   <li>Rounds of one probe never overlap.
 * </ul>
 */
public final class ProbeSet {

  static final int HOLD_ROUNDS = 10;
  public static final Duration MIN_HOLD = Duration.ofMinutes(10);

  private List<Round> rounds = List.of();

  /**
   * Applies a plan's probes. Unchanged probes continue. A changed probe keeps its value until its
   * next result.
   */
  public void adopt(List<Probe> probes, long nowNanos, Outbox out) {
    List<Round> former = rounds;
    List<Round> next = new ArrayList<>();
    for (Probe probe : probes) {
      Round known =
          former.stream()
              .filter(round -> round.probe.name().equals(probe.name()))
              .findFirst()
              .orElse(null);
      next.add(
          known != null && known.probe.equals(probe) ? known : new Round(probe, known, nowNanos));
    }
    former.stream().filter(round -> !next.contains(round)).forEach(round -> round.abandon(out));
    rounds = next;
  }

  /** Abandons and repeats the probes after the beacon was paused. */
  public void reset(long nowNanos, Outbox out) {
    for (Round round : rounds) {
      round.abandon(out);
      round.nextRunNanos = nowNanos;
      round.candidate = null;
    }
  }

  /** Records a result. Ignores unexpected ones. */
  public void measured(long task, Measurement measurement, long nowNanos, Outbox out) {
    for (Round round : rounds) {
      if (round.task == task) {
        round.conclude(measurement, nowNanos, out);
      }
    }
  }

  /** Runs due probes, abandons those that timed out, and publishes dampened values. */
  public void advance(long nowNanos, Outbox out) {
    for (Round round : rounds) {
      round.advance(nowNanos, out);
    }
  }

  /** Returns the published attributes. */
  public Map<String, String> attributes() {
    Map<String, String> attributes = new TreeMap<>();
    for (Round round : rounds) {
      if (round.published != null) {
        attributes.put(round.probe.name(), round.published);
      }
    }
    return attributes;
  }

  /** Returns the {@linkplain dev.handoff.events.BeaconReport#wavering wavering} groups. */
  public List<String> wavering() {
    List<String> groups = new ArrayList<>();
    for (Round round : rounds) {
      if (round.probe instanceof Probe.Primary primary
          && round.sincePass > 0
          && round.sincePass < Probe.Primary.FAILURES_IN_A_TIE) {
        groups.add(primary.group());
      }
    }
    return groups;
  }

  /** Returns why the last {@code follows} check did not pass, by group. */
  public Map<String, String> notPrimary() {
    Map<String, String> reasons = new TreeMap<>();
    for (Round round : rounds) {
      if (round.probe instanceof Probe.Primary primary && round.lastError != null) {
        reasons.put(primary.group(), round.lastError);
      }
    }
    return reasons;
  }

  /** Whether an attribute is undefined only because its probe has not finished yet. */
  public boolean lacksAFirstResult() {
    for (Round round : rounds) {
      if (!round.hasEnded && round.published == null) {
        return true;
      }
    }
    return false;
  }

  /** Whether every probe has ended once. */
  public boolean isMeasured() {
    return rounds.stream().allMatch(round -> round.hasEnded);
  }

  public long nextWakeNanos() {
    long wakeNanos = Nanos.NEVER;
    for (Round round : rounds) {
      wakeNanos = Math.min(wakeNanos, round.nextWakeNanos());
    }
    return wakeNanos;
  }

  /** One probe. */
  private static final class Round {
    final Probe probe;
    long nextRunNanos;

    /** The round in flight; zero if none. */
    long task;

    long deadlineNanos;
    boolean hasEnded;
    boolean hasMeasured;
    @Nullable String published;

    /** A new value that is published if it lasts; null if none. */
    @Nullable String candidate;

    long candidateDueNanos;

    /** When the last value becomes stale. */
    long staleNanos = Nanos.NEVER;

    /** The results since a primary's check last passed; very many if it never has. */
    long sincePass = Integer.MAX_VALUE;

    /** Why the last round could not run, or found no primary; null: neither. */
    @Nullable String lastError;

    Round(Probe probe, @Nullable Round former, long firstRunNanos) {
      this.probe = probe;
      this.nextRunNanos = firstRunNanos;
      if (former != null) {
        published = former.published;
        staleNanos = former.staleNanos;
      }
    }

    long nextWakeNanos() {
      long round = task == 0 ? nextRunNanos : deadlineNanos;
      return Math.min(
          Math.min(round, staleNanos), candidate == null ? Nanos.NEVER : candidateDueNanos);
    }

    void advance(long nowNanos, Outbox out) {
      if (task != 0 && nowNanos >= deadlineNanos) {
        abandon(out);
        String roundTimeout = Durations.format(probe.timing().timeout());
        // A check that hangs has failed. As "unknown" it would keep its last success for a while.
        String late = "no result within " + roundTimeout;
        if (probe instanceof Probe.Primary) {
          conclude(new Measurement.NotPrimary(late), nowNanos, out);
        } else if (Probe.Command.publishesExitCode(probe)) {
          conclude(new Measurement.Value("0"), nowNanos, out);
        } else {
          conclude(new Measurement.Unknown(late), nowNanos, out);
        }
      }
      if (candidate != null && nowNanos >= candidateDueNanos) {
        published = candidate;
        candidate = null;
      }
      if (nowNanos >= staleNanos) {
        staleNanos = Nanos.NEVER;
        published = null;
        candidate = null;
        out.warn("%s is not defined any more: it could not be measured".formatted(probe.title()));
      }
      if (task == 0 && nowNanos >= nextRunNanos) {
        run(nowNanos, out);
      }
    }

    private void run(long nowNanos, Outbox out) {
      nextRunNanos = Nanos.after(nowNanos, probe.timing().interval());
      deadlineNanos = Nanos.after(nowNanos, roundTimeout(probe));
      task = out.nextTask();
      out.add(new Action.RunProbe(task, probe));
    }

    void conclude(Measurement measurement, long nowNanos, Outbox out) {
      task = 0;
      hasEnded = true;
      sincePass =
          measurement.equals(new Measurement.Value(Probe.Primary.PASSES)) ? 0 : sincePass + 1;
      switch (measurement) {
        case Measurement.Value measured -> {
          lastError = null;
          take(measured.value(), nowNanos, true);
        }
        case Measurement.NotPrimary failed -> {
          lastError = failed.detail();
          take(Probe.Primary.FAILS, nowNanos, true);
        }
        case Measurement.Level level -> {
          lastError = null;
          String before = hasMeasured ? published : null;
          take(LevelBuckets.attribute(probe, level.percent(), before), nowNanos, false);
        }
        case Measurement.Unknown unknown -> {
          if (!unknown.detail().equals(lastError)) {
            lastError = unknown.detail();
            out.warn("%s could not run: %s".formatted(probe.title(), lastError));
          }
          // A former primary must not go on claiming the address because its check cannot run.
          if (probe instanceof Probe.Primary) {
            take(Probe.Primary.UNKNOWN, nowNanos, true);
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
    private void take(String value, long nowNanos, boolean restartDampening) {
      staleNanos = Nanos.after(nowNanos, hold(probe.timing().interval()));
      if (published == null || !hasMeasured) {
        published = value;
        hasMeasured = true;
      } else if (value.equals(published)) {
        candidate = null;
      } else if (!value.equals(candidate)) {
        if (candidate == null || restartDampening) {
          candidateDueNanos = Nanos.after(nowNanos, probe.timing().dampen());
        }
        candidate = value;
      }
    }

    void abandon(Outbox out) {
      if (task != 0) {
        out.add(new Action.Abandon(task));
        task = 0;
      }
    }

    /** Each host gets the probe's full timeout, so the round needs a little longer. */
    private static Duration roundTimeout(Probe probe) {
      Duration timeout = probe.timing().timeout();
      return probe instanceof Probe.Command || probe instanceof Probe.Primary
          ? timeout
          : timeout.plus(timeout.dividedBy(2));
    }

    private static Duration hold(Duration interval) {
      Duration rounds = interval.multipliedBy(HOLD_ROUNDS);
      return rounds.compareTo(MIN_HOLD) > 0 ? rounds : MIN_HOLD;
    }
  }
}
