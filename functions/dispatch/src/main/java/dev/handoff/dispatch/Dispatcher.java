package dev.handoff.dispatch;

import com.google.gson.JsonObject;
import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.dispatch.OperatorEvent.BadOperation;
import dev.handoff.dispatch.OperatorEvent.Operation;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Evaluates clusters and carries out operators' commands. Each cluster is evaluated separately, so
 * an error in one does not affect the others.
 */
public final class Dispatcher {

  /**
   * The maximum number of concurrent evaluations. Each evaluation holds a few connections and a
   * cluster's record.
   */
  private static final int MAX_CONCURRENCY = 32;

  private final Ports ports;
  private final Function<ClusterSpec, List<Permission>> permissionCheck;
  private final ScheduledChecks scheduledChecks;
  private final Metrics metrics;

  /** Creates a dispatcher without metrics. */
  public Dispatcher(Ports ports, Function<ClusterSpec, List<Permission>> permissionCheck) {
    this(ports, permissionCheck, Metrics.NONE);
  }

  /** Creates a dispatcher whose scheduled runs do not check the cloud. */
  public Dispatcher(
      Ports ports, Function<ClusterSpec, List<Permission>> permissionCheck, Metrics metrics) {
    this(ports, permissionCheck, ScheduledChecks.none(ports.store()), metrics);
  }

  /**
   * Creates a dispatcher.
   *
   * @param permissionCheck asks the cloud which of a spec's calls it would permit, for {@code
   *     handoff doctor}
   * @param scheduledChecks the checks with which scheduled runs detect changes in the cloud
   * @param metrics receives the metrics at the end of each invocation
   */
  public Dispatcher(
      Ports ports,
      Function<ClusterSpec, List<Permission>> permissionCheck,
      ScheduledChecks scheduledChecks,
      Metrics metrics) {
    this.scheduledChecks = scheduledChecks;
    this.ports = ports;
    this.permissionCheck = permissionCheck;
    this.metrics = metrics;
  }

  /** Returns the ports, wrapped to log journal entries and collect metrics for one invocation. */
  private Ports instrumentPorts(EventLog log, MetricsCollector collector) {
    return collector.instrument(ports.with(new LoggedJournal(ports.journal(), log)));
  }

  /**
   * Handles a scheduled invocation by evaluating every cluster.
   *
   * @return the function's JSON response, with the number of clusters
   * @throws CloudUnavailableException if the clusters cannot be listed
   * @throws EvaluationsFailedException if some clusters could not be evaluated; it is thrown after
   *     all other clusters were evaluated
   */
  public String runScheduled(EventLog log) {
    return runScheduled(log, _ -> {});
  }

  /**
   * Evaluates every cluster like {@link #runScheduled(EventLog)}, and passes the results to an
   * observer, even if some evaluations failed.
   *
   * @throws EvaluationsFailedException if the evaluation of a cluster failed; the others were
   *     evaluated
   */
  public String runScheduled(EventLog log, Consumer<EvaluationSummary> observer) {
    List<String> clusters = ports.store().clusters();
    EvaluationSummary summary = evaluate(Set.copyOf(clusters), Trigger.SCHEDULE, log);
    log.info(
        "schedule",
        Map.of(
            "clusters",
            clusters.size(),
            "failed",
            summary.failures().size(),
            "down",
            summary.groupsDown(),
            "unprotected",
            summary.groupsUnprotected(),
            "held",
            summary.clustersOnHold()));
    observer.accept(summary);
    checkCloud(summary, log);
    if (!summary.failures().isEmpty()) {
      throw new EvaluationsFailedException(summary.failures(), clusters.size());
    }
    JsonObject reply = new JsonObject();
    reply.addProperty("evaluated", clusters.size());
    return reply.toString();
  }

  /**
   * Makes the {@link ScheduledChecks} for the clusters of a periodic evaluation. They come last, so
   * that they delay no evaluation.
   */
  public void checkCloud(EvaluationSummary evaluated, EventLog log) {
    scheduledChecks.checkDueClusters(evaluated.outcomes().values(), ports.time().now(), log);
  }

  /**
   * Carries out an operator's command.
   *
   * @return the reply as JSON, see {@link Reply}
   */
  public String handleOperatorEvent(OperatorEvent event, EventLog log) {
    return switch (event) {
      case Operation operation -> runOperatorCommand(operation, log);
      case BadOperation(String why) -> {
        log.error("bad-operator-event", Map.of("detail", why));
        yield Json.write(new Reply.Refused(why), Reply.class);
      }
    };
  }

  private String runOperatorCommand(Operation operation, EventLog log) {
    MetricsCollector collector = new MetricsCollector();
    Reply reply;
    try {
      reply =
          new Operator(instrumentPorts(log, collector))
              .run(operation.cluster(), operation.command(), operation.by());
    } catch (CloudUnavailableException e) {
      reply = new Reply.Unavailable(String.valueOf(e.getMessage()));
    }
    String json = Json.write(reply, Reply.class);
    log.info(
        "operator",
        Map.of(
            "cluster", operation.cluster(),
            "by", operation.by(),
            "command", operation.command().getClass().getSimpleName(),
            "reply", json));
    collector.publishTo(metrics);
    return json;
  }

  /**
   * Reports this function's permissions, for {@code handoff doctor}.
   *
   * @param selected the cluster to check, or an empty string for all
   * @return a {@link DoctorReport} as JSON
   * @throws CloudUnavailableException if the clusters cannot be listed
   */
  public String selfTest(String selected, EventLog log) {
    Map<String, List<Permission>> permissions = new TreeMap<>();
    Map<String, String> unreadable = new TreeMap<>();
    for (String cluster : selected.isEmpty() ? ports.store().clusters() : List.of(selected)) {
      switch (ports.store().read(cluster)) {
        case Reading.Found found ->
            permissions.put(cluster, permissionCheck.apply(found.record().spec()));
        case Reading.Unreadable(String detail) -> unreadable.put(cluster, detail);
        case Reading.Absent _ -> {
          // Skip the cluster, because it was removed after the clusters were listed.
        }
      }
    }
    String version = Dispatcher.class.getPackage().getImplementationVersion();
    log.info("doctor", Map.of("clusters", permissions.size() + unreadable.size()));
    return Json.write(new DoctorReport(version == null ? "" : version, permissions, unreadable));
  }

  /** Evaluates clusters in parallel. */
  public EvaluationSummary evaluate(Set<String> clusters, Trigger trigger, EventLog log) {
    Map<String, Trigger> triggers = new LinkedHashMap<>();
    clusters.forEach(cluster -> triggers.put(cluster, trigger));
    return evaluate(triggers, log);
  }

  /**
   * Evaluates clusters in parallel, each for its own trigger.
   *
   * @throws IllegalStateException if the thread is interrupted while it waits for the evaluations
   */
  public EvaluationSummary evaluate(Map<String, Trigger> triggers, EventLog log) {
    MetricsCollector collector = new MetricsCollector();
    Evaluation evaluation = new Evaluation(instrumentPorts(log, collector));
    Semaphore permits = new Semaphore(MAX_CONCURRENCY);
    Map<String, Future<Outcome>> running = new LinkedHashMap<>();
    Map<String, Outcome> outcomes = new TreeMap<>();
    Map<String, String> failures = new TreeMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Map.Entry<String, Trigger> entry : triggers.entrySet()) {
        String cluster = entry.getKey();
        running.put(
            cluster,
            threads.submit(() -> {
              permits.acquire();
              try {
                return evaluation.run(cluster, entry.getValue());
              } finally {
                permits.release();
              }
            }));
      }
      for (Map.Entry<String, Future<Outcome>> each : running.entrySet()) {
        String cluster = each.getKey();
        Trigger trigger = Objects.requireNonNull(triggers.get(cluster));
        try {
          Outcome outcome = each.getValue().get();
          EvaluationLine.logOutcome(log, cluster, trigger, outcome);
          collector.recordOutcome(cluster, trigger, outcome);
          outcomes.put(cluster, outcome);
          if (outcome instanceof Outcome.Unavailable unavailable) {
            failures.put(cluster, unavailable.detail());
          } else if (outcome instanceof Outcome.TooLarge tooLarge) {
            failures.put(cluster, tooLarge.detail());
          }
        } catch (ExecutionException e) {
          // Record the error for this cluster and continue, so that it does not affect the other
          // clusters.
          failures.put(cluster, String.valueOf(e.getCause()));
          EvaluationLine.logCrash(log, cluster, trigger, e);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while clusters were evaluated", e);
    }
    collector.publishTo(metrics);
    return new EvaluationSummary(outcomes, failures);
  }
}
