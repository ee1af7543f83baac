package dev.handoff.ui.report;

import static dev.handoff.ui.dashboard.SampleViews.NOON;
import static dev.handoff.ui.report.SampleHistory.MONTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.JournalEntry;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AvailabilityReportTest {

  private final SampleHistory history = new SampleHistory(daysAgo(60));

  @Test
  void eachSecondOfThePeriodCountsOnce() {
    history
        .addOutage(daysAgo(20), daysAgo(20).plusSeconds(617), false)
        .addOutage(daysAgo(10), daysAgo(10).plusSeconds(4), true)
        .addMaintenance(daysAgo(5), daysAgo(2));

    GroupAvailability web = web(history);

    assertEquals(Duration.ofSeconds(617), web.unplanned());
    assertEquals(Duration.ofSeconds(4), web.planned());
    assertEquals(Duration.ofDays(3), web.unknown());
    assertEquals(Duration.ofDays(27).minusSeconds(621), web.served());
    assertEquals(Duration.ZERO, web.unrecorded());
    assertEquals(Optional.of(new BigDecimal("89.976")), web.servedPercent());
  }

  @Test
  void onlyAPeriodWithoutAnyLossHasOneHundredPercent() {
    assertEquals("100 % served", AvailabilityText.describeShare(web(history)));

    history.addOutage(daysAgo(1), daysAgo(1).plusNanos(1_000), false);

    assertEquals("99.999 % served", AvailabilityText.describeShare(web(history)));
  }

  @Test
  void anOutageCountsOnlyWithinThePeriod() {
    history
        .addOutage(daysAgo(40), daysAgo(39), false)
        .addOutage(daysAgo(30).minusSeconds(100), daysAgo(30).plusSeconds(20), false);

    GroupAvailability web = web(history);

    assertEquals(Duration.ofSeconds(20), web.unplanned());
    assertEquals(
        List.of("2 min (20 s counted)"),
        web.outages().stream().map(AvailabilityText::describeDuration).toList());
  }

  @Test
  void anOpenOutageCountsUntilNow() {
    history.beginOutage(NOON.minusSeconds(919), "no node may run it");

    assertEquals(
        List.of(
            "Availability of shop from 2025-12-02 12:00:00 UTC to 2026-01-01 12:00:00 UTC",
            "web: 99.964 % served; unplanned 15 min 19 s (1 outage), planned none, unknown none",
            "  It has been down since 2026-01-01 11:44:41 UTC."),
        AvailabilityText.renderLines(history.reportMonth(NOON)));
  }

  @Test
  void theTimeBeforeTheClusterWasCreatedIsLeftOut() {
    var young = new SampleHistory(daysAgo(4)).addOutage(daysAgo(2), daysAgo(1), false);

    assertEquals(
        List.of(
            "web: 75 % served; unplanned 1 d (1 outage), planned none, unknown none",
            "  The journal can answer only from 2025-12-28 12:00:00 UTC, so the figures leave out"
                + " the time before."),
        AvailabilityText.renderLines(young.reportMonth(NOON)).subList(1, 3));
    assertEquals(Duration.ofDays(26), web(young).unrecorded());
  }

  @Test
  void theTimeBeforeAnExpiredEntryDoesNotCountAsServed() {
    history.addOutage(daysAgo(21), daysAgo(20), false).addOutage(daysAgo(2), daysAgo(1), false);
    List<JournalEntry> kept = List.of(history.journal().getLast());

    GroupAvailability web =
        AvailabilityReport.of(history.record(), kept, daysAgo(30), NOON).groups().getFirst();

    assertEquals(daysAgo(20), web.knownSince());
    assertEquals(Duration.ofDays(19), web.served());
  }

  @Test
  void aGroupWithoutARecordHasNoFigures() {
    history.change(record -> record.withAlerting(record.alerting().withAvailability(Map.of())));

    GroupAvailability web = web(history);

    assertNull(web.knownSince());
    assertEquals(Optional.empty(), web.servedPercent());
    assertEquals(MONTH, web.unrecorded());
    assertTrue(renderPage().contains("The journal cannot answer yet"));
  }

  @Test
  void jsonHasEmptyListsAndOmitsTheEndOfAnOpenOutage() {
    history.beginOutage(NOON.minusSeconds(5), "no node may run it");

    assertEquals(
        """
        {"at":"2026-01-01T12:00:00.000Z","event":"availability","cluster":"shop","group":"web",\
        "since":"2025-12-02T12:00:00Z","servedPercent":99.999,\
        "knownSince":"2025-12-02T12:00:00Z","served":"PT719H59M55S","planned":"PT0S",\
        "unplanned":"PT5S","unknown":"PT0S","unrecorded":"PT0S",\
        "outages":[{"kind":"unplanned","since":"2026-01-01T11:59:55Z","lasted":"PT5S",\
        "counted":"PT5S","description":"no node may run it"}],"unknownTimes":[]}\
        """,
        AvailabilityText.renderJson(history.reportMonth(NOON)).getFirst().toString());
  }

  @Test
  void theManualShowsRealOutput() throws IOException {
    history
        .addOutage(daysAgo(20), daysAgo(20).plusSeconds(617), false)
        .addOutage(daysAgo(15), daysAgo(15).plusSeconds(5), false)
        .addOutage(daysAgo(10), daysAgo(10).plusSeconds(4), true)
        .addMaintenance(daysAgo(5), daysAgo(5).plusSeconds(3_600));
    AvailabilityReport report = history.reportMonth(NOON);

    String output =
        String.join("\n", AvailabilityText.renderLines(report))
            + "\nThe report is in "
            + report.fileName();

    assertTrue(
        Files.readString(Path.of("../../docs/reference/report.md")).contains(output), output);
  }

  @Test
  void thePageListsEachOutageAndUnknownTime() {
    history
        .addOutage(daysAgo(20), daysAgo(20).plusSeconds(617), false)
        .addMaintenance(daysAgo(5), daysAgo(2));

    String text = renderPage().replace("</td><td>", " | ");

    assertTrue(
        text.contains(
            "2025-12-12 12:00:00 | 2025-12-12 12:10:17 | 10 min 17 s | unplanned | httpd failed"),
        text);
    assertTrue(text.contains("2025-12-30 12:00:00 | 3 d | unknown | maintenance mode"), text);
  }

  @Test
  void thePageIsSelfContainedAndEscapesText() throws Exception {
    history.beginOutage(daysAgo(1), "\"><img onerror='a()'>&");

    String html = renderPage();

    assertFalse(html.contains("<img"), html);
    assertTrue(html.contains("It has been down since 2025-12-31 12:00:00 UTC."), html);
    ReportPageTest.assertSelfContained(html);
  }

  private String renderPage() {
    return AvailabilityPage.renderHtml(history.reportMonth(NOON), "a test");
  }

  private static GroupAvailability web(SampleHistory history) {
    return history.reportMonth(NOON).groups().getFirst();
  }

  private static Instant daysAgo(int days) {
    return NOON.minus(Duration.ofDays(days));
  }
}
