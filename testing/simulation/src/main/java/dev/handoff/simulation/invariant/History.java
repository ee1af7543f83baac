package dev.handoff.simulation.invariant;

import dev.handoff.simulation.world.EventQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All facts of a simulation, passed to the checkers as they happen. */
public final class History {

  /** A line of the timeline. A shortened timeline keeps the headlines. */
  public record Line(long atNanos, String cluster, String message, boolean headline) {}

  private final EventQueue queue;
  private final boolean recording;
  private final Supplier<List<Invariant>> invariants;
  private final Map<String, GroundTruth> truths = new HashMap<>();
  private final Map<String, List<Invariant>> checkers = new HashMap<>();
  private final Map<String, Violation> violations = new HashMap<>();
  private final Map<String, List<Consumer<Fact>>> watchers = new HashMap<>();
  private final List<Line> lines = new ArrayList<>();
  private final RunStatistics tally = new RunStatistics();

  /**
   * Begins a history.
   *
   * @param recording whether a timeline is kept
   * @param invariants makes the checkers of one cluster
   */
  public History(EventQueue queue, boolean recording, Supplier<List<Invariant>> invariants) {
    this.queue = queue;
    this.recording = recording;
    this.invariants = invariants;
  }

  public void add(GroundTruth truth) {
    truths.put(truth.spec().cluster(), truth);
    checkers.put(truth.spec().cluster(), invariants.get());
  }

  public GroundTruth truth(String cluster) {
    return Objects.requireNonNull(truths.get(cluster), cluster);
  }

  /** Passes every further fact, of one cluster, to a watcher that is no checker. */
  public void watch(String cluster, Consumer<Fact> watcher) {
    watchers.computeIfAbsent(cluster, _ -> new ArrayList<>()).add(watcher);
  }

  /** Records a fact. */
  public void emit(Fact fact) {
    String line = fact.line();
    if (line != null) {
      queue.note(line.hashCode());
      if (recording) {
        boolean headline =
            fact instanceof Fact.FaultBegan
                || fact instanceof Fact.Healed
                || fact instanceof Fact.Commanded;
        lines.add(new Line(queue.nowNanos(), fact.cluster(), line, headline));
      }
    }
    tally.see(fact);
    GroundTruth truth = truths.get(fact.cluster());
    if (truth != null) {
      truth.observe(fact, queue.nowNanos());
    }
    watchers.getOrDefault(fact.cluster(), List.of()).forEach(watcher -> watcher.accept(fact));
    if (fact instanceof Fact.FaultChange problem && problem.fault().kind().isGlobal()) {
      checkers.keySet().forEach(cluster -> show(fact, cluster));
    } else {
      show(fact, fact.cluster());
    }
  }

  private void show(Fact fact, String cluster) {
    GroundTruth truth = truth(cluster);
    for (Invariant invariant : checkers.getOrDefault(cluster, List.of())) {
      invariant.observe(fact, truth, verdicts(invariant.name(), cluster));
    }
  }

  /** Whether a checker still waits for something that may be in flight. */
  public boolean hasPending() {
    return checkers.values().stream().flatMap(List::stream).anyMatch(Invariant::hasPending);
  }

  /** Runs the final checks at the end of the simulation. */
  public void end() {
    checkers.forEach((cluster, invariants) ->
        invariants.forEach(
            invariant -> invariant.end(truth(cluster), verdicts(invariant.name(), cluster))));
  }

  private Invariant.Violations verdicts(String invariant, String cluster) {
    return new Invariant.Violations() {
      @Override
      public long nowNanos() {
        return queue.nowNanos();
      }

      @Override
      public void report(String text) {
        note(new Violation(invariant, queue.nowNanos(), cluster, text));
      }

      @Override
      public void excuse(Excuse excuse) {
        tally.excused(excuse);
      }
    };
  }

  /** Records a violation; only the first of each invariant is kept. */
  public void note(Violation violation) {
    if (violations.putIfAbsent(violation.invariant(), violation) == null && recording) {
      lines.add(
          new Line(
              violation.atNanos(),
              violation.cluster(),
              "BROKEN " + violation.invariant() + ": " + violation.message(),
              true));
    }
  }

  public List<Violation> violations() {
    return violations.values().stream()
        .sorted(Comparator.comparingLong(Violation::atNanos).thenComparing(Violation::invariant))
        .toList();
  }

  public List<Line> lines() {
    return lines;
  }

  public RunStatistics tally() {
    return tally;
  }
}
