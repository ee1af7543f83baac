package dev.handoff.simulation.chaos;

import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Invariants;
import dev.handoff.simulation.invariant.RunStatistics;
import dev.handoff.simulation.invariant.Violation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Runs the simulations of many seeds and checks their histories. A seed determines one scenario,
 * and a scenario one history, regardless of what runs concurrently.
 */
public final class Chaos {

  /**
   * Results are reported in order, so workers must be able to run ahead of a slow simulation. A
   * calm one takes as long as some dozen others.
   */
  private static final int AHEAD = 32;

  private final Provider provider;
  private final Set<PlantedBug> bugs;
  private final int workers;

  /** Limits the number of concurrent simulations. */
  private final Semaphore permits;

  /**
   * Prepares runs on simulated AWS.
   *
   * @param bugs the bugs to plant; may be empty
   * @param workers how many simulations run concurrently, at least one
   */
  public Chaos(Set<PlantedBug> bugs, int workers) {
    this(Provider.AWS, bugs, workers);
  }

  /**
   * Prepares runs on the simulated cloud of this provider.
   *
   * @throws IllegalArgumentException if {@code workers} is less than 1
   */
  public Chaos(Provider provider, Set<PlantedBug> bugs, int workers) {
    this.provider = provider;
    if (workers < 1) {
      throw new IllegalArgumentException("at least one worker is needed, not " + workers);
    }
    this.bugs = bugs.isEmpty() ? Set.of() : EnumSet.copyOf(bugs);
    this.workers = workers;
    this.permits = new Semaphore(workers);
  }

  /** Runs so many seeds sequentially, without planted bugs. */
  public static Report run(long first, int seeds) {
    return new Chaos(Set.of(), 1).run(first, seeds, result -> true);
  }

  /** Receives each result, in the order of the seeds. */
  @FunctionalInterface
  public interface Listener {

    /** Receives one result. Returns false to stop the run. */
    boolean onResult(Result result);
  }

  /** Runs the seeds from {@code first} on. */
  public Report run(long first, int seeds, Listener listener) {
    return run(LongStream.range(first, first + seeds).iterator(), listener);
  }

  /** Runs these seeds, in their order. */
  public Report run(Iterator<Long> seeds, Listener listener) {
    Report.Builder report = new Report.Builder();
    Deque<CompletableFuture<Result>> pending = new ArrayDeque<>();
    boolean wanted = true;
    while (wanted && (seeds.hasNext() || !pending.isEmpty())) {
      while (seeds.hasNext() && pending.size() < workers * AHEAD) {
        pending.add(begin(ScenarioGenerator.draw(seeds.next(), provider), false));
      }
      Result result = result(pending.remove());
      report.add(result);
      wanted = listener.onResult(result);
    }
    pending.forEach(remaining -> remaining.cancel(false));
    permits.acquireUninterruptibly(workers); // waits for the running simulations
    permits.release(workers);
    return report.build();
  }

  /**
   * Runs one scenario.
   *
   * @param recording whether the result has a timeline
   */
  public Result simulate(ChaosScenario scenario, boolean recording) {
    return result(begin(scenario, recording));
  }

  /** Simulations use virtual threads, and switch fastest if a virtual thread drives them too. */
  private CompletableFuture<Result> begin(ChaosScenario scenario, boolean recording) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    Consumer<CompletableFuture<Result>> body =
        into -> {
          permits.acquireUninterruptibly();
          try {
            if (into.isCancelled()) {
              return;
            }
            into.complete(Simulation.run(scenario, recording, bugs));
          } catch (RuntimeException e) {
            into.complete(crashed(scenario, e));
          } catch (Error e) {
            into.completeExceptionally(e);
          } finally {
            permits.release();
          }
        };
    Thread.ofVirtual().start(() -> body.accept(result));
    return result;
  }

  private static Result result(CompletableFuture<Result> pending) {
    try {
      return pending.join();
    } catch (CompletionException e) {
      throw new IllegalStateException("a simulation ended with " + e.getCause(), e.getCause());
    }
  }

  /** Reports an uncaught exception of the production code, or a bug of the simulation. */
  private static Result crashed(ChaosScenario scenario, RuntimeException e) {
    Violation violation =
        new Violation(
            Invariants.NOTHING_CRASHES, 0, scenario.specs().getFirst().cluster(), describe(e));
    return new Result(scenario, 0, 0, List.of(violation), new RunStatistics(), List.of());
  }

  /** Returns an exception with the place where it was thrown. */
  static String describe(RuntimeException e) {
    Throwable origin = e.getCause() == null ? e : e.getCause();
    StackTraceElement[] trace = origin.getStackTrace();
    String where = trace.length == 0 ? "" : " at " + trace[0];
    return origin + where;
  }
}
