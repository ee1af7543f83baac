package dev.handoff.oci.monitoring;

import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.monitoring.model.Datapoint;
import com.oracle.bmc.monitoring.model.MetricDataDetails;
import com.oracle.bmc.monitoring.model.PostMetricDataDetails;
import com.oracle.bmc.monitoring.requests.PostMetricDataRequest;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.EvaluationSummary;
import dev.handoff.dispatch.EventLog;
import dev.handoff.oci.client.OciClients;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/**
 * Posts each cluster's {@code GroupsDown}, {@code ClustersHeld} and {@code EvaluationErrors}
 * metrics to OCI Monitoring. This is needed because Oracle's alarms cannot read these values from
 * the log, as the alarms on AWS do.
 */
public final class HealthMetrics {

  private static final String NAMESPACE = "handoff";

  /** The maximum number of metric streams in one PostMetricData call. */
  private static final int MAX_STREAMS = 50;

  private final OciClients clients;
  private final Time time;

  public HealthMetrics(OciClients clients, Time time) {
    this.clients = clients;
    this.time = time;
  }

  /**
   * Posts the health metrics of all evaluated clusters. If posting fails, the error is logged and
   * not thrown.
   */
  public void post(EvaluationSummary summary, EventLog log) {
    List<MetricDataDetails> metrics = new ArrayList<>();
    summary
        .outcomes()
        .forEach((cluster, outcome) -> {
          if (outcome instanceof Outcome.Evaluated evaluated) {
            EvaluationSummary clusterSummary =
                new EvaluationSummary(Map.of(cluster, outcome), Map.of());
            metrics.add(buildMetric("GroupsDown", cluster, clusterSummary.groupsDown()));
            metrics.add(buildMetric("ClustersHeld", cluster, clusterSummary.clustersOnHold()));
            metrics.add(buildMetric("EvaluationErrors", cluster, evaluated.errors().size()));
          } else if (outcome instanceof Outcome.RecordMissing) {
            metrics.add(buildMetric("EvaluationErrors", cluster, 1));
          }
        });
    try {
      metrics.stream().gather(Gatherers.windowFixed(MAX_STREAMS)).forEach(this::postMetricBatch);
    } catch (BmcException e) {
      log.error("metrics-lost", Map.of("detail", String.valueOf(e.getUnmodifiedMessage())));
    }
  }

  private void postMetricBatch(List<MetricDataDetails> batch) {
    clients
        .metrics()
        .postMetricData(
            PostMetricDataRequest.builder()
                .postMetricDataDetails(PostMetricDataDetails.builder().metricData(batch).build())
                .build());
  }

  private MetricDataDetails buildMetric(String name, String cluster, long value) {
    return MetricDataDetails.builder()
        .namespace(NAMESPACE)
        .compartmentId(clients.settings().compartment())
        .name(name)
        .dimensions(Map.of("installation", clients.settings().name(), "cluster", cluster))
        .datapoints(
            List.of(
                Datapoint.builder().timestamp(Date.from(time.now())).value((double) value).build()))
        .build();
  }
}
