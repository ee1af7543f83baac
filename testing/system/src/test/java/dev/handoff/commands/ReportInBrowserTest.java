package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.browser.Browser;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.dashboard.SampleViews;
import dev.handoff.ui.dashboard.SimulatedClient;
import dev.handoff.ui.report.AvailabilityPage;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import dev.handoff.ui.report.SampleHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Requires({Tool.CHROMIUM, Tool.CHROMEDRIVER})
@HostNetwork
final class ReportInBrowserTest {

  /** Counts the words of the headings, sentences and tables that are broken across lines. */
  private static final String SPLIT_WORDS =
      """
      [...document.querySelectorAll('h1, h2, p, th, td, dd')]
        .flatMap(element => [...element.childNodes].filter(node => node.nodeType === Node.TEXT_NODE))
        .flatMap(node => [...node.data.matchAll(/[A-Za-z0-9]+/g)].filter(word => {
          const range = document.createRange();
          range.setStart(node, word.index);
          range.setEnd(node, word.index + word[0].length);
          return range.getClientRects().length > 1;
        })).length
      """;

  private static final String SCROLLING_ELEMENTS =
      "[...document.querySelectorAll('html, pre, table')].filter(e => e.scrollWidth > e.clientWidth + 1).length";

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(ints = {390, 1280})
  void theReportOfAFailoverIsReadable(int width) throws Exception {
    SimulatedClient client = new SimulatedClient(SimulatedCluster.after("failover"));

    try (Browser browser = new Browser()) {
      open(browser, ReportPage.renderHtml(HandoverReport.of(client, null, null)), width);

      assertReadable(browser, ".bars span");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {390, 1280})
  void aMonthShowsEvenItsShortestOutages(int width) throws Exception {
    Instant now = SampleViews.NOON;
    SampleHistory month =
        SampleHistory.ofMonth(now, 25).addOutage(now.minusSeconds(6), now.minusSeconds(1), false);

    try (Browser browser = new Browser()) {
      open(browser, AvailabilityPage.renderHtml(month.reportMonth(now), "a test"), width);

      assertReadable(browser, ".axis span");
      assertEquals(
          "26",
          browser.evaluate(
              """
              [...document.querySelectorAll('.strip .unplanned')].filter(mark => {
                const box = mark.getBoundingClientRect();
                const strip = mark.parentElement.getBoundingClientRect();
                return box.width >= 3 && box.height >= 15 && box.right <= strip.right + 0.1;
              }).length
              """));
    }
  }

  private void open(Browser browser, String html, int width) throws IOException {
    browser.open(Files.writeString(directory.resolve("report.html"), html).toUri(), width, 844);
    browser.run("document.querySelectorAll('details').forEach(d => d.open = true)");
  }

  private static void assertReadable(Browser browser, String chartLabel) {
    assertEquals("0", browser.evaluate(SCROLLING_ELEMENTS), "elements that scroll sideways");
    assertEquals("0", browser.evaluate(SPLIT_WORDS), "split words");
    assertTrue(
        browser.holds(
            "document.querySelector('%s').getBoundingClientRect().height >= 16"
                .formatted(chartLabel)),
        "the chart's text is tiny");
  }
}
