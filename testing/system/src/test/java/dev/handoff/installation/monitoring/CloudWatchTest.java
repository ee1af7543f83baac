package dev.handoff.installation.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.monitoring.ControllerOutput.Scenario;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the metric filters, alarms, dashboards and log queries on AWS with the controller's log.
 */
final class CloudWatchTest {

  private static final String SAM = "infra/sam/template.yaml";
  private static final String ALARMS = "infra/terraform/aws/alarms.tf";
  private static final String DASHBOARD = "infra/terraform/aws/dashboard.tf";

  @ParameterizedTest
  @ValueSource(strings = {SAM, ALARMS})
  void eachMetricFilterCountsItsFaultsAndNothingInAHealthyCluster(String file) throws IOException {
    for (MatchResult filter : filters(file)) {
      assertEquals(0, count(filter, Scenario.HEALTHY), filter.group());
      for (Scenario fault :
          Objects.requireNonNull(Shipped.FAULTS.get(filter.group("metric")), filter.group())) {
        assertTrue(count(filter, fault) > 0, filter.group() + " misses " + fault);
      }
    }
  }

  @Test
  void theTemplatesAlarmsAndWidgetsReadTheMetricsOfItsFilters() throws IOException {
    String template = Shipped.read(SAM);
    String namespace =
        Pattern.quote(
            Shipped.find("MetricNamespace: !Sub (\".*?\")", template).getFirst().group(1));

    assertEquals(
        metrics(SAM),
        Shipped.names("MetricNamespace: !Sub " + namespace + ", MetricName: (\\w+)", template));
    assertEquals(
        metrics(SAM),
        Shipped.names(" Namespace: !Sub " + namespace + "\\s+MetricName: (\\w+)", template));
    for (String row : Shipped.names("\\[" + namespace + "(.*)", template)) {
      assertTrue(metrics(SAM).containsAll(Shipped.names("\"(\\w+)\"", row)), row);
    }
  }

  @Test
  void theModulesAlarmsAndWidgetsReadTheMetricsOfItsFilters() throws IOException {
    assertEquals(
        metrics(ALARMS),
        Shipped.names(
            "local.namespace, metric = \"(\\w+)\", dimensions = \\{}", Shipped.read(ALARMS)));
    assertEquals(
        metrics(ALARMS), Shipped.names("\\[local.namespace, \"(\\w+)\"", Shipped.read(DASHBOARD)));
  }

  @Test
  void theTemplatesDashboardShowsTheAlarmsThatExist() throws IOException {
    String template = Shipped.read(SAM);

    assertEquals(
        Shipped.names("AlarmName: !Sub \"(.*)\"", template),
        Shipped.names(":alarm:([^\"*\\s]+)\"", template));
  }

  @ParameterizedTest
  @ValueSource(strings = {SAM, DASHBOARD, "docs/reference/metrics.md"})
  void aFailoverFillsEachColumnOfALogQuery(String file) throws IOException {
    // The manual and the simulation have different names for their cluster.
    String text = Shipped.read(file).replace("shop", "cluster-1");
    for (String condition : Shipped.names("filter (\\S+ = \\S+)", text)) {
      List<Map<String, String>> rows = linesWith(condition, Scenario.FAILOVER);
      for (String fields : Shipped.names("fields @timestamp, ([^|\"]+)", text)) {
        for (String field : fields.strip().split(", ", -1)) {
          assertTrue(
              rows.stream().anyMatch(row -> row.containsKey(field)),
              "no line with " + condition + " has " + field);
        }
      }
    }
  }

  /** Returns each filter's groups {@code metric}, {@code pattern} and {@code value}. */
  private static List<MatchResult> filters(String file) throws IOException {
    return Shipped.find(
        file.equals(SAM)
            ? "(?s)FilterPattern: '(?<pattern>.*?)'.*?MetricName: (?<metric>\\w+), MetricValue: \"?(?<value>[^\",]+)"
            : "(?<metric>\\w+) += \\{ pattern = \"(?<pattern>.*)\", value = \"(?<value>.*)\"",
        Shipped.read(file));
  }

  private static Set<String> metrics(String file) throws IOException {
    return filters(file).stream().map(filter -> filter.group("metric")).collect(Collectors.toSet());
  }

  private static int count(MatchResult filter, Scenario scenario) {
    String value = filter.group("value");
    return linesWith(filter.group("pattern"), scenario).stream()
        .map(line -> value.startsWith("$.") ? line.getOrDefault(value.substring(2), "0") : value)
        .mapToInt(Integer::parseInt)
        .sum();
  }

  /** Returns the lines that have each compared member with its value, or with any value for "*". */
  private static List<Map<String, String>> linesWith(String comparisons, Scenario scenario) {
    List<Map<String, String>> lines = new ArrayList<>(ControllerOutput.of(scenario).log());
    for (String comparison : comparisons.split("&&", -1)) {
      MatchResult parts =
          Shipped.find("^\\W*(\\S+) = [\"']([^\"']+)[\"']\\W*$", comparison).getFirst();
      String member = parts.group(1);
      String value = parts.group(2);
      lines.removeIf(
          line -> value.equals("*") ? !line.containsKey(member) : !value.equals(line.get(member)));
    }
    return lines;
  }
}
