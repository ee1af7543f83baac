package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests the three forms of a report. */
final class ReportTest {

  private static AcceptanceReport report() {
    return new ScriptedTestbed().run();
  }

  @Test
  void documentationMatchesTextReport() throws Exception {
    String text = String.join("\n", ReportText.lines(report()));
    Path page =
        Path.of(System.getProperty("basedir", ""))
            .toAbsolutePath()
            .resolve("../../docs/guides/acceptance.md");

    assertTrue(
        Files.readString(page).contains("```\n" + text + "\n```"), page + " must show:\n" + text);
  }

  @Test
  void htmlHasSameResultsAndIsSelfContained() {
    AcceptanceReport report = report();

    String html = AcceptancePage.html(report);

    for (CheckResult result : report.results()) {
      assertTrue(html.contains(escaped(result.check().title())), result::toString);
    }
    assertFalse(html.contains("<script"), "no script");
    assertFalse(html.contains(" src="), "no other file");
  }

  private static String escaped(String text) {
    return text.replace("'", "&#39;");
  }

  @Test
  void jsonRoundTrips() throws Exception {
    AcceptanceReport report = report();

    assertEquals(report, Json.read(Json.write(report), AcceptanceReport.class));
  }
}
