package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.commands.status.StatusCommand;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.testing.Golden;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import dev.handoff.ui.status.ClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Regression tests for the output of status, explain and report. */
final class ServedOutputsTest {
  private static final Path REPORTS = Path.of("src/test/resources/dev/handoff/commands/reports");

  @ParameterizedTest
  @CsvSource({
    "store-outage, down, 1",
    "partial-start, down, 1",
    "stays-at-move-limit, degraded, 0",
    "probe-as-cause, ok, 0",
    "fence-refused, unknown, 1",
    "stopped-as-asked, ok, 0"
  })
  void theLevelAndTheExitCodeFollowTheService(String scene, String level, int code)
      throws ClusterClientException {
    ClusterView view = new SimulatedClient(SimulatedCluster.after(scene)).status();
    assertEquals(level, StatusCommand.toJsonLine(view).get("level").getAsString());
    assertEquals(code, StatusCommand.exitCode(List.of(view)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"store-outage", "partial-start", "stays-at-move-limit", "probe-as-cause"})
  void reportMatchesGoldenFile(String scene) throws ClusterClientException, IOException {
    String html =
        ReportPage.renderHtml(
            HandoverReport.of(new SimulatedClient(SimulatedCluster.after(scene)), null, null));
    String text =
        html.replaceAll("(?s)<(head|svg|details)\\b.*?</\\1>", "")
            .replaceAll("</(td|th|dt)>\\n?", "  ")
            .replaceAll("<[^>]*>", "")
            .replace("&#39;", "'")
            .replace("&lt;", "<");
    Golden.ofProperty("handoff.golden", getClass())
        .check(
            REPORTS.resolve(scene + ".txt"),
            text.lines().map(String::stripTrailing).filter(line -> !line.isEmpty()).toList());
  }
}
