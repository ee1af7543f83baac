package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.metrics.Exposed;
import dev.handoff.beacon.metrics.MetricsSocket;
import dev.handoff.events.spec.Monitor;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.helpers.NOPLogger;

/** Lets promtool check the metrics of a real loop, and evaluate the manual's rules on them. */
@Requires({Tool.PROMTOOL, Tool.SOCAT})
class PrometheusRulesTest {

  private static final Path GUIDE = Path.of("../docs/guides/prometheus.md");
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Monitor MONITOR =
      Monitor.immediate(
          Monitor.Check.Tcp.connectOnly("127.0.0.1", 80), SECOND, SECOND, Monitor.OnFail.RESTART);
  private static final int MINUTES = 15;

  /** No controller lets failures expire here, so a low threshold would end the restarts. */
  private static final int MIGRATION_THRESHOLD = 100;

  private LoopHarness world =
      LoopHarness.active(
          Plans.of("7", MIGRATION_THRESHOLD, Plans.process("httpd", List.of("httpd"), MONITOR)));

  /** The values of each series, one for each minute. */
  private final Map<String, List<String>> series = new TreeMap<>();

  @TempDir private Path folder = Path.of("");

  @Test
  void aHealthyNodeRaisesNothing() throws IOException {
    scrape(MINUTES, () -> {});

    assertFiring();
  }

  @Test
  void aNodeWithoutTheStoreIsCutOff() throws IOException {
    scrape(MINUTES, () -> world.storeAway = true);

    assertFiring("HandoffNodeCutOff");
  }

  @Test
  void aServiceThatCrashesAgainAndAgainFlaps() throws IOException {
    scrape(MINUTES, () -> world.crash("httpd"));

    assertFiring("HandoffServiceFlaps");
  }

  @Test
  void aMonitorWithoutItsProgramCannotRun() throws IOException {
    scrape(
        MINUTES, () -> world.service("httpd").health = new TaskResult.Unknown("no such program"));

    assertFiring("HandoffMonitorCannotRun");
  }

  static List<MonitorTarget> otherChecks() {
    return List.of(CheckedProxy.OUTSIDE_CHECK, CheckedProxy.BACKUP_CHECK);
  }

  @ParameterizedTest
  @MethodSource("otherChecks")
  void aCheckWithoutAResultCannotRun(MonitorTarget check) throws IOException {
    world = CheckedProxy.start();

    scrape(MINUTES, () -> world.target(check).health = new TaskResult.Unknown("not allowed"));

    assertFiring("HandoffMonitorCannotRun");
  }

  @Test
  void aMonitorThatRunsAgainRaisesNothing() throws IOException {
    TaskResult healthy = world.service("httpd").health;
    scrape(
        MINUTES - 2,
        () -> world.service("httpd").health = new TaskResult.Unknown("no such program"));
    scrape(2, () -> world.service("httpd").health = healthy);

    assertFiring();
  }

  @Test
  void aBeaconWhoseMetricsEndIsDown() throws IOException {
    scrape(1, () -> {});

    assertFiring("HandoffBeaconDown");
  }

  @Test
  void promtoolAcceptsTheFileThatTheGuideExports() throws IOException {
    world = CheckedProxy.start(MONITOR);
    Path socket = MetricsSocket.pathIn(folder);
    String export = Files.readString(GUIDE).replaceFirst("(?s).*ExecStart=([^\n]*).*", "$1");

    try (var _ = MetricsSocket.open(socket, world::metricsText, NOPLogger.NOP_LOGGER)) {
      Program.shell(export.replace("/var/lib/handoff", folder.toString())).run(folder).orFail();
    }

    assertEquals(
        world.metrics().samples(),
        Exposed.read(Files.readString(folder.resolve("handoff.prom"))).samples());
    Program.shell(Tool.PROMTOOL.path() + " check metrics <handoff.prom").run(folder).orFail();
  }

  private void scrape(int minutes, Runnable eachMinute) {
    for (int minute = 0; minute < minutes; minute++) {
      eachMinute.run();
      world.run(Duration.ofMinutes(1));
      Exposed metrics = world.metrics();
      for (String sample : metrics.samples()) {
        series
            .computeIfAbsent(sample, _ -> new ArrayList<>())
            .add(String.valueOf(metrics.value(sample)));
      }
    }
  }

  /** Asserts that exactly these alerts fire at the end. */
  private void assertFiring(String... alerts) throws IOException {
    String page = Files.readString(GUIDE);
    String rules = page.replaceFirst("(?s).*```yaml prometheus(.*?)```.*", "$1");
    // The harness calls its node "a".
    Files.writeString(folder.resolve("rules.yaml"), rules.replace("node-a", "a"));

    var input =
        series.entrySet().stream()
            .map(each ->
                Map.of("series", each.getKey(), "values", String.join(" ", each.getValue())))
            .toList();
    var expected =
        Stream.of(alerts)
            .map(alert -> Map.of("labels", "{alertname=\"" + alert + "\"}", "value", 1))
            .toList();
    Files.writeString(
        folder.resolve("test.yaml"),
        """
        rule_files: [rules.yaml]
        tests:
          - interval: 1m
            input_series: %s
            promql_expr_test:
              - expr: count by (alertname) (ALERTS{alertstate="firing"})
                eval_time: %dm
                exp_samples: %s
        """
            .formatted(new Gson().toJson(input), MINUTES, new Gson().toJson(expected)));
    Program.of(Tool.PROMTOOL, "test", "rules", "test.yaml").run(folder).orFail();
  }
}
