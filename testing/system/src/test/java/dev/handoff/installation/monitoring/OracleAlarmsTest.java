package dev.handoff.installation.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.dispatch.EventLog;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.installation.monitoring.ControllerOutput.Scenario;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.local.LocalInstallation;
import dev.handoff.oci.monitoring.HealthMetrics;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.Metrics;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.Test;

/** Compares the alarms on Oracle Cloud with the metrics that the function posts to the emulator. */
final class OracleAlarmsTest {

  private static final String INSTALLATION = "duty";

  /** An alarm outside Oracle's own namespaces. */
  private static final String ALARM =
      "namespace += \"(?!oci_)(?<namespace>\\w+)\"\\s+query += \"(?<metric>\\w+)\\[\\w+]"
          + "\\{(?<dimension>\\w+) = \"(?<value>\\w+)\"}\\.groupBy\\((?<group>\\w+)\\)\\.\\w+\\(\\) > 0\"";

  @Test
  void eachAlarmSeesItsFaultsAndNothingInAHealthyCluster() throws IOException {
    String file =
        Shipped.read("infra/terraform/oci/alarms.tf").replace("${var.name}", INSTALLATION);
    String selector = Shipped.find("of_each_cluster = \"(.*)\"", file).getFirst().group(1);
    List<MatchResult> alarms =
        Shipped.find(ALARM, file.replace("${local.of_each_cluster}", selector));
    assertEquals(
        Shipped.find("namespace += \"(?!oci_)", file).size(),
        alarms.size(),
        "an alarm has a new form");

    try (LocalOci oci = LocalOci.start(new Metrics());
        OciClients clients = LocalInstallation.clients(oci, INSTALLATION, oci.user("function"))) {
      List<Map<String, String>> healthy = posted(Scenario.HEALTHY, oci, clients);
      for (MatchResult alarm : alarms) {
        assertFalse(isRaised(alarm, healthy), alarm.group());
        for (Scenario fault :
            Objects.requireNonNull(Shipped.FAULTS.get(alarm.group("metric")), alarm.group())) {
          assertTrue(
              isRaised(alarm, posted(fault, oci, clients)), alarm.group() + " misses " + fault);
        }
      }
    }
  }

  /** Users' own alarms depend on these names, even if the shipped alarms were changed with them. */
  @Test
  void metricsKeepTheirNamesAndDimensions() throws IOException {
    try (LocalOci oci = LocalOci.start(new Metrics());
        OciClients clients = LocalInstallation.clients(oci, INSTALLATION, oci.user("function"))) {
      Set<String> names = new HashSet<>();
      for (Map<String, String> metric : posted(Scenario.HEALTHY, oci, clients)) {
        names.add(metric.get("namespace") + " " + metric.get("name"));
        assertEquals(
            List.of("dimensions.cluster", "dimensions.installation"),
            metric.keySet().stream()
                .filter(key -> key.startsWith("dimensions."))
                .sorted()
                .toList());
      }
      assertEquals(
          Set.of("handoff GroupsDown", "handoff ClustersHeld", "handoff EvaluationErrors"), names);
    }
  }

  private static List<Map<String, String>> posted(
      Scenario scenario, LocalOci oci, OciClients clients) {
    oci.faults().heal(); // Forgets the earlier calls.
    var metrics = new HealthMetrics(clients, new SystemTime());
    var log = new EventLog(_ -> {}, "request-1");
    ControllerOutput.of(scenario).summaries().forEach(summary -> metrics.post(summary, log));
    return oci.faults().calls(_ -> true).stream()
        .flatMap(call -> call.json().getAsJsonArray("metricData").asList().stream())
        .map(metric -> ControllerOutput.members(metric.toString()))
        .toList();
  }

  private static boolean isRaised(MatchResult alarm, List<Map<String, String>> posted) {
    return posted.stream()
        .filter(metric -> alarm.group("namespace").equals(metric.get("namespace")))
        .filter(metric -> alarm.group("metric").equals(metric.get("name")))
        .filter(metric ->
            alarm.group("value").equals(metric.get("dimensions." + alarm.group("dimension"))))
        .filter(metric -> metric.containsKey("dimensions." + alarm.group("group")))
        .anyMatch(
            metric -> Double.parseDouble(metric.getOrDefault("datapoints[0].value", "0")) > 0);
  }
}
