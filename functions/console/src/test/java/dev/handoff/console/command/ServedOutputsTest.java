package dev.handoff.console.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.console.dashboard.PlayedContact;
import dev.handoff.console.example.Golden;
import dev.handoff.console.remote.Failure;
import dev.handoff.console.report.Report;
import dev.handoff.console.report.ReportPage;
import dev.handoff.console.status.ClusterView;
import dev.handoff.controller.PlayedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What status, explain and the report say after scenes that they once described wrongly. */
final class ServedOutputsTest {
  private static final Path REPORTS = Path.of("src/test/resources/dev/handoff/console/report");

  @ParameterizedTest
  @CsvSource({
    "store-outage, down, 1",
    "partial-start, down, 1",
    "stays-parked, degraded, 0",
    "probe-as-cause, ok, 0",
    "fence-refused, unknown, 1",
    "stopped-as-asked, ok, 0"
  })
  void theLevelAndTheExitCodeFollowTheService(String scene, String level, int code) throws Failure {
    ClusterView view = new PlayedContact(PlayedCluster.after(scene)).status();
    assertEquals(level, StatusCommand.line(view).get("level").getAsString());
    assertEquals(code, StatusCommand.exitCode(List.of(view)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"store-outage", "partial-start", "stays-parked", "probe-as-cause"})
  void theReportReadsAsItsFile(String scene) throws Failure, IOException {
    String html =
        ReportPage.html(Report.of(new PlayedContact(PlayedCluster.after(scene)), null, null));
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
