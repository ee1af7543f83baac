package dev.handoff.ui.report;

import static dev.handoff.ui.dashboard.SampleViews.begun;
import static dev.handoff.ui.dashboard.SampleViews.changed;
import static dev.handoff.ui.dashboard.SampleViews.failed;
import static dev.handoff.ui.dashboard.SampleViews.journal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.dashboard.SampleViews;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ReportPageTest {

  private static final ClusterSpec SPEC = SampleViews.SPEC;

  private static final ClusterRecord RECORD = Operations.create(SPEC, 1, SampleViews.NOON, null);

  private static final List<JournalEntry> JOURNAL =
      journal(
          9000, new ClusterEvent.NodeReturned("b"),
          62, failed("a"),
          60, begun("a", "b", 4),
          59, changed("a", "b", 4),
          30, new ClusterEvent.NodeUnreachable("a", Duration.ofSeconds(8)),
          20, begun("b", "a", 5),
          19, changed("b", "a", 5));

  @Test
  void showsCauseTimingAndAlerts() {
    String html = ReportPage.renderHtml(report(JOURNAL));

    for (String output :
        List.of(
            "web: moved a → b in 940 ms (httpd failed 2 of 2)",
            "That was 40 ms after the fault. The cloud moved 52.198.1.2 there after 600 ms.",
            "It was served there 940 ms after the fault.",
            "httpd failed on a (exit code 1): failure 2 of 2, so it has to leave",
            "− 2 s",
            " is failing over a -&gt; b (httpd failed 2 of 2)</summary>",
            "<summary>shop/web: 52.198.1.2 moved a -&gt; b in 940 ms",
            "<summary>shop: a is unreachable")) {
      assertTrue(html.contains(output), () -> output + " is not in\n" + html);
    }
  }

  @Test
  void aRollbackIsNotCalledAFailover() {
    var cause = new Cause.TakeoverFailed("a", "httpd failed on a", true);
    var begun = new ClusterEvent.HandoverBegun("web", "a", "b", 4, cause);

    String html = ReportPage.renderHtml(report(journal(60, begun, 59, changed("a", "b", 4))));

    assertTrue(html.contains("Rollback report"), html);
  }

  @Test
  void switchoverHasNoFault() {
    List<JournalEntry> journal =
        journal(
            60,
            new ClusterEvent.HandoverBegun(
                "web", "a", "b", 4, new Cause.Operator("move web b", null, null, null)),
            59,
            changed("a", "b", 4));

    String html = ReportPage.renderHtml(report(journal));

    assertTrue(html.contains("Switchover report"), html);
    assertFalse(html.contains("That was"), html);
    assertTrue(html.contains("It was served there 940 ms after the request."), html);
  }

  @Test
  void excludesOldEntriesAndTheNextHandover() {
    List<Long> numbers =
        report(JOURNAL).excerpt().entries().stream().map(JournalEntry::number).toList();

    assertEquals(List.of(2L, 3L, 4L, 5L), numbers);
  }

  @Test
  void beginsAtTheFaultOfARecordedOutage() {
    List<JournalEntry> journal =
        journal(
            9000, new ClusterEvent.NodeReturned("a"),
            7200, failed("a"),
            60, begun("a", "b", 4),
            59, changed("a", "b", 4));
    Instant fault = journal.get(1).at();
    var outage =
        new Interruption(
            "web", Interruption.Kind.UNPLANNED, fault, journal.getLast().at(), null, "");

    HandoverReport report = report(journal, outage);

    assertEquals(journal.subList(1, 4), report.excerpt().entries());
    String html = ReportPage.renderHtml(report);
    assertTrue(html.contains("<td>unplanned, 1 h 59 min 1 s</td>"), html);
    assertTrue(html.contains("<td>the outage of web began</td>"), html);
  }

  @Test
  void isSelfContained() throws Exception {
    assertSelfContained(ReportPage.renderHtml(report(JOURNAL)));
  }

  static void assertSelfContained(String html) throws Exception {
    for (String outside :
        List.of("<script", "<link", "src=", "href=", "url(", "@import", "http:", "https:")) {
      assertFalse(html.replace("http-equiv", "").contains(outside), outside);
    }
    assertTrue(html.contains("default-src 'none'"), html);
    isWellFormed(html);
  }

  @Test
  void escapesTextFromNodes() throws Exception {
    ClusterEvent hostile =
        new ClusterEvent.ResourceFailed(
            "httpd", "a", 2, 2, "</pre><img src=x onerror='a()'>&\"", null);

    String html =
        ReportPage.renderHtml(
            report(journal(62, hostile, 60, begun("a", "b", 4), 59, changed("a", "b", 4))));

    assertFalse(html.contains("<img"), html);
    assertTrue(html.contains("&lt;/pre&gt;&lt;img"), html);
    isWellFormed(html);
  }

  private static HandoverReport report(List<JournalEntry> journal) {
    return report(journal, null);
  }

  private static HandoverReport report(List<JournalEntry> journal, @Nullable Interruption outage) {
    Handover handover =
        HandoverFinder.findLatest(HandoverFinder.findAll(journal), "web", 4L).orElseThrow();
    IncidentExcerpt excerpt = IncidentExcerpt.of(handover, outage, journal, SPEC);
    return new HandoverReport(
        "a test",
        handover,
        outage,
        SampleViews.healthy(),
        excerpt,
        excerpt.entries().stream().flatMap(e -> Alerts.forPastEntry(e, RECORD).stream()).toList());
  }

  /** Checks XML well-formedness, except for HTML void elements. */
  private static void isWellFormed(String html) throws Exception {
    String xml = html.replace("<!doctype html>", "").replaceAll("<meta ([^>]*)>", "<meta $1/>");
    DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
  }
}
