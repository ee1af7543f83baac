package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.commands.browser.Browser;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.dashboard.SimulatedClient;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires({Tool.CHROMIUM, Tool.CHROMEDRIVER})
@HostNetwork
final class ReportInBrowserTest {

  @Test
  void aReportFitsAPhone(@TempDir Path directory) throws Exception {
    SimulatedClient client = new SimulatedClient(SimulatedCluster.after("failover"));
    Path file = directory.resolve("report.html");
    Files.writeString(file, ReportPage.renderHtml(HandoverReport.of(client, null, null)));

    try (Browser browser = new Browser()) {
      browser.open(file.toUri(), 390, 844);
      browser.run("document.querySelectorAll('details').forEach(d => d.open = true)");

      assertEquals(
          "0", browser.evaluate("Math.max(0, document.documentElement.scrollWidth - 390)"));
    }
  }
}
