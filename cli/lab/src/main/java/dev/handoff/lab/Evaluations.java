package dev.handoff.lab;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Invokes the controller as the cloud would: immediately for each urgent heartbeat, and on a
 * schedule for each cluster. As in the cloud, invocations may overlap and repeat.
 */
public final class Evaluations implements AutoCloseable {

  /**
   * How long {@link #close} waits for running evaluations. This is long enough to finish sending an
   * alert.
   */
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

  private final Evaluation evaluation;
  private final ClusterStore store;
  private final Consumer<String> errors;
  private final ExecutorService invocations = Executors.newVirtualThreadPerTaskExecutor();
  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private @Nullable ScheduledFuture<?> schedule;

  /**
   * Creates the invoker without starting it.
   *
   * @param errors receives error messages for the operator
   */
  public Evaluations(Evaluation evaluation, ClusterStore store, Consumer<String> errors) {
    this.evaluation = evaluation;
    this.store = store;
    this.errors = errors;
  }

  /** Starts the schedule. The first evaluation runs now. */
  public void start(Duration interval) {
    schedule =
        scheduler.scheduleAtFixedRate(
            this::invokeForAllClusters, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void invokeForAllClusters() {
    try {
      store.clusters().forEach(cluster -> invoke(cluster, Trigger.SCHEDULE));
    } catch (CloudUnavailableException e) {
      errors.accept(String.valueOf(e.getMessage()));
    }
  }

  /** Starts an evaluation of a cluster. */
  public void invoke(String cluster, Trigger trigger) {
    try {
      invocations.execute(() -> runEvaluation(cluster, trigger));
    } catch (RejectedExecutionException e) {
      // Drop the evaluation, because the executor rejects tasks only when the lab is closing.
      return;
    }
  }

  private void runEvaluation(String cluster, Trigger trigger) {
    try {
      switch (evaluation.run(cluster, trigger)) {
        case Outcome.Evaluated evaluated -> evaluated.errors().forEach(errors);
        case Outcome.Unavailable unavailable -> errors.accept(unavailable.detail());
        case Outcome.TooLarge tooLarge -> errors.accept(tooLarge.detail());
        case Outcome.RecordMissing missing -> errors.accept(missing.describe());
        case Outcome.NoCluster _, Outcome.Overtaken _, Outcome.Destroyed _ -> {}
      }
    } catch (RuntimeException e) {
      if (invocations.isShutdown()) {
        return;
      }
      // Report the failure without retrying. As in the cloud, the next evaluation finishes any
      // interrupted work.
      errors.accept("an evaluation of " + cluster + " failed: " + e);
    }
  }

  /** Stops new evaluations and waits briefly for running ones. */
  @Override
  public void close() {
    if (schedule != null) {
      schedule.cancel(false);
    }
    scheduler.shutdownNow();
    invocations.shutdown();
    try {
      if (!invocations.awaitTermination(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        invocations.shutdownNow();
      }
    } catch (InterruptedException e) {
      invocations.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
