package dev.handoff.ui.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.alert.PagedEntry;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.testing.Golden;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.RelativeTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests journal filtering and rendering. */
final class HistoryTextTest {

  private static final Instant NOW = Views.NOW;
  private static final JournalEntry APPLIED =
      entry(1, 90_000, ClusterEvent.SpecApplied.ofClusterCreation(null));
  private static final JournalEntry FAILED =
      entry(2, 300, new ClusterEvent.ResourceFailed("httpd", "srv-lb01", 2, 2, "killed", null));
  private static final JournalEntry BEGUN =
      entry(
          3,
          299,
          new ClusterEvent.HandoverBegun(
              "front",
              "srv-lb01",
              "srv-lb02",
              7,
              new Cause.ServiceFailed("httpd", "srv-lb01", 2, 2)));
  private static final JournalEntry ASKED =
      entry(
          4,
          12,
          new ClusterEvent.OperatorActed(new OperatorCommand.Cleanup("httpd", "srv-lb01"), "ada"));
  private static final List<JournalEntry> ALL = List.of(APPLIED, FAILED, BEGUN, ASKED);

  private static JournalEntry entry(long number, long secondsAgo, ClusterEvent event) {
    return JournalEntry.withoutIncident("web", number, NOW.minusSeconds(secondsAgo), event);
  }

  private static List<JournalEntry> admitted(JournalFilter filter) {
    return ALL.stream().filter(filter::matches).toList();
  }

  @Test
  void groupFilterIncludesMembers() {
    JournalFilter ofFront =
        new JournalFilter(Set.of("front", "eip", "httpd"), null, Set.of(), null);

    assertEquals(List.of(FAILED, BEGUN, ASKED), admitted(ofFront));
  }

  @Test
  void aCriticalAlertIsNotCalledAWarning() {
    var down = Warning.of(WarningKind.GROUP_DOWN, "web", null, null, "");

    assertEquals(
        "critical: no node serves web",
        JournalMessages.describe(entry(1, 0, new ClusterEvent.WarningRaised(down, Duration.ZERO))));
    assertEquals(
        "alert cleared: no node serves web",
        JournalMessages.describe(
            entry(2, 0, new ClusterEvent.WarningCleared(down, null, null, null))));
  }

  @Test
  void aCountBeyondTheThresholdOmitsTheThreshold() {
    var failed = new ClusterEvent.ResourceFailed("httpd", "a", 5, 1, null, null);

    assertEquals("httpd failed on a: failure 5", JournalMessages.describe(entry(1, 0, failed)));
    assertEquals("httpd failed 5 times", new Cause.ServiceFailed("httpd", "a", 5, 1).describe());
  }

  @Test
  void nodeFilterMatchesAnyRole() {
    assertEquals(List.of(BEGUN), admitted(new JournalFilter(Set.of(), "srv-lb02", Set.of(), null)));
    assertEquals(
        List.of(FAILED, BEGUN, ASKED),
        admitted(new JournalFilter(Set.of(), "srv-lb01", Set.of(), null)));
  }

  @Test
  void everyNameInTheRunbookIsAKind() throws IOException {
    List<String> names =
        Pattern.compile("(?m)^`([a-z-]+)` · ")
            .matcher(Files.readString(Path.of("../..", PagedEntry.PAGE)))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertTrue(names.contains("optional-service-down"), names::toString);
    assertEquals(
        List.of(),
        names.stream().filter(name -> !JournalFilter.allKinds().contains(name)).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "group-down, 1 3",
    "optional-service-down, 2",
    "warning-raised, 1 2",
    "all-unreachable, 4"
  })
  void aKindSelectsAnEventOrAnAlertWithItsEnd(String kind, String numbers) {
    var down = Warning.of(WarningKind.GROUP_DOWN, "web", null, null, "");
    var optional = Warning.of(WarningKind.OPTIONAL_SERVICE_DOWN, "web", "a", "exporter", "");
    var filter = new JournalFilter(Set.of(), null, Set.of(kind), null);

    assertEquals(
        numbers,
        Stream.of(
                entry(1, 0, new ClusterEvent.WarningRaised(down, Duration.ZERO)),
                entry(2, 0, new ClusterEvent.WarningRaised(optional, Duration.ZERO)),
                entry(3, 0, new ClusterEvent.WarningCleared(down, null, null, null)),
                entry(4, 0, new ClusterEvent.Held(null, new Hold.AllUnreachable())))
            .filter(filter::matches)
            .map(entry -> String.valueOf(entry.number()))
            .collect(Collectors.joining(" ")));
  }

  @Test
  void filtersByKindAndTime() {
    assertEquals(
        List.of(BEGUN),
        admitted(new JournalFilter(Set.of(), null, Set.of("handover-begun"), null)));
    assertEquals(
        List.of(ASKED),
        admitted(new JournalFilter(Set.of(), null, Set.of(), NOW.minusSeconds(60))));
    assertEquals(ALL, admitted(new JournalFilter(Set.of(), null, Set.of(), null)));
  }

  @Test
  void everyLineShowsItsAge() throws IOException {
    List<String> lines = HistoryText.renderLines(ALL, NOW, 80, new AnsiColors(false));

    lines.forEach(line -> assertTrue(line.length() <= 80, line));
    Golden.ofProperty("handoff.golden", HistoryTextTest.class)
        .check(Path.of("src/test/resources/dev/handoff/ui/status/history-80.txt"), lines);
  }

  @ParameterizedTest
  @CsvSource({
    "-5, just now",
    "0, 0 s ago",
    "119, 119 s ago",
    "120, 2 min ago",
    "7199, 119 min ago",
    "7200, 2 h ago",
    "172799, 47 h ago",
    "172800, 2 d ago"
  })
  void olderAgesUseCoarserUnits(long seconds, String text) {
    assertEquals(text, RelativeTime.formatAge(NOW.minusSeconds(seconds), NOW));
  }
}
