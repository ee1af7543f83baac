package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Removes from a scenario all that is not needed to violate one invariant: faults, first in batches
 * and then singly; clusters; the time after the last fault; the length of faults.
 */
final class Shrinker {

  private static final long SETTLING_NANOS = Duration.ofMinutes(5).toNanos();
  private static final long MIN_FAULT_DURATION_NANOS = Duration.ofSeconds(1).toNanos();

  private final Chaos chaos;
  private final Violation violation;
  private final String invariant;
  private ChaosScenario best;
  private final BooleanSupplier hasTimeLeft;

  private Shrinker(
      Chaos chaos, ChaosScenario scenario, Violation violation, BooleanSupplier hasTimeLeft) {
    this.hasTimeLeft = hasTimeLeft;
    this.chaos = chaos;
    this.best = scenario;
    this.violation = violation;
    this.invariant = violation.invariant();
  }

  /**
   * Returns the smallest scenario found that violates the same invariant.
   *
   * @param hasTimeLeft is asked before each rerun of the scenario
   */
  static ChaosScenario shrink(
      Chaos chaos, ChaosScenario scenario, Violation violation, BooleanSupplier hasTimeLeft) {
    Shrinker shrinker = new Shrinker(chaos, scenario, violation, hasTimeLeft);
    shrinker.shrink();
    return shrinker.best;
  }

  private void shrink() {
    long brokenNanos = violation.atNanos();
    tryScene(best.with(best.faults().stream().filter(f -> f.atNanos() <= brokenNanos).toList()));
    end();
    newest();
    faults();
    clusters();
    end();
    tryScene(best.withLost(Set.of()));
    tryScene(best.withRepaired(false));
    shorten();
    faults();
    end();
  }

  /** Tries to cut the time after the last fault. */
  private void end() {
    long lastNanos =
        best.faults().stream().mapToLong(Fault::untilNanos).max().orElse(0) + SETTLING_NANOS;
    if (lastNanos < best.safetyNanos()) {
      tryScene(best.withSafetyNanos(lastNanos));
    }
  }

  /** Tries only the last few faults, then more: the cause of a violation is usually recent. */
  private void newest() {
    int all = best.faults().size();
    for (int few = 1; few < all; few *= 2) {
      if (tryScene(best.with(best.faults().subList(all - few, all)))) {
        return;
      }
    }
  }

  private void faults() {
    for (int chunk = Math.max(1, best.faults().size() / 2); chunk >= 1; chunk /= 2) {
      for (int from = 0; from < best.faults().size(); ) {
        List<Fault> fewer = new ArrayList<>(best.faults());
        fewer.subList(from, Math.min(fewer.size(), from + chunk)).clear();
        if (!tryScene(best.with(fewer))) {
          from += chunk;
        }
      }
    }
  }

  /** Removes unneeded clusters from the end, so that the other indices stay valid. */
  private void clusters() {
    while (best.specs().size() > 1) {
      int last = best.specs().size() - 1;
      List<ClusterSpec> fewer = best.specs().subList(0, last);
      List<Fault> others = best.faults().stream().filter(f -> f.cluster() != last).toList();
      if (!tryScene(best.withSpecs(fewer).with(others))) {
        return;
      }
    }
  }

  private void shorten() {
    for (int i = 0; i < best.faults().size(); i++) {
      int index = i;
      boolean shorter = true;
      while (shorter && best.faults().get(i).lastingNanos() > MIN_FAULT_DURATION_NANOS) {
        shorter = tryScene(changed(index, f -> f.withDuration(f.lastingNanos() / 2)));
      }
    }
  }

  private ChaosScenario changed(int index, UnaryOperator<Fault> change) {
    List<Fault> faults = new ArrayList<>(best.faults());
    faults.set(index, change.apply(faults.get(index)));
    return best.with(faults);
  }

  private boolean tryScene(ChaosScenario smaller) {
    if (smaller.equals(best) || !hasTimeLeft.getAsBoolean()) {
      return false;
    }
    boolean still =
        chaos.simulate(smaller, false).violations().stream()
            .anyMatch(v -> v.invariant().equals(invariant));
    if (still) {
      best = smaller;
    }
    return still;
  }
}
