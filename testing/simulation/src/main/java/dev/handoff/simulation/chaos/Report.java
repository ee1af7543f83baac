package dev.handoff.simulation.chaos;

import dev.handoff.simulation.invariant.RunStatistics;
import dev.handoff.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The results of the simulations of many seeds.
 *
 * @param first seed
 * @param last seed; seeds between the two may have been skipped
 * @param worlds how many simulations ran
 * @param simulated virtual time, counted once per simulation regardless of its number of clusters
 * @param clusterTime virtual time of all clusters together
 * @param digest a hash of all histories, in the order of their seeds
 * @param tally of all of them
 * @param bySettings the same for each kind of settings that was played
 * @param broken the results that have violations, in the order of their seeds
 */
public record Report(
    long first,
    long last,
    int worlds,
    Duration simulated,
    Duration clusterTime,
    long digest,
    RunStatistics tally,
    Map<SettingsKind, RunStatistics> bySettings,
    List<Result> broken) {

  public Report {
    broken = List.copyOf(broken);
  }

  /** Returns the violations of all simulations. */
  public List<Violation> violations() {
    return broken.stream().flatMap(result -> result.violations().stream()).toList();
  }

  /**
   * Returns the statistics that the table of lost seconds shows. Slow beats lose more time in one
   * outage than usual ones in dozens, so they count only in a run that has no others.
   */
  public RunStatistics ofClients() {
    List<SettingsKind> usual =
        bySettings.keySet().stream().filter(SettingsKind::hasUsualBeats).toList();
    RunStatistics sum = new RunStatistics();
    usual.forEach(settings -> sum.add(Objects.requireNonNull(bySettings.get(settings))));
    return usual.isEmpty() ? tally : sum;
  }

  /** Virtual hours. */
  public double hours() {
    return hours(simulated);
  }

  static double hours(Duration time) {
    return time.toMillis() / (double) Duration.ofHours(1).toMillis();
  }

  /** Adds up results. */
  static final class Builder {

    private final RunStatistics tally = new RunStatistics();
    private final Map<SettingsKind, RunStatistics> bySettings = new EnumMap<>(SettingsKind.class);
    private final List<Result> broken = new ArrayList<>();
    private long first;
    private long last;
    private int worlds;
    private Duration simulated = Duration.ZERO;
    private Duration clusterTime = Duration.ZERO;
    private long digest;

    void add(Result result) {
      last = result.scenario().seed();
      first = worlds == 0 ? last : first;
      worlds++;
      Duration lasted = Duration.ofNanos(result.nanos());
      simulated = simulated.plus(lasted);
      clusterTime = clusterTime.plus(lasted.multipliedBy(result.scenario().specs().size()));
      digest = digest * 31 + result.digest();
      tally.add(result.tally());
      bySettings
          .computeIfAbsent(SettingsKind.of(last), _ -> new RunStatistics())
          .add(result.tally());
      if (!result.violations().isEmpty()) {
        broken.add(result);
      }
    }

    Report build() {
      return new Report(
          first, last, worlds, simulated, clusterTime, digest, tally, bySettings, broken);
    }
  }
}
