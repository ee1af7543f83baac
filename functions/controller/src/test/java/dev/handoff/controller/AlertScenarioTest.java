package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.text.Kebab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares every mail with its golden file. {@code -Dhandoff.golden=write} regenerates the files;
 * review the changes as the person on call would read them.
 */
class AlertScenarioTest {

  private static final Path FOLDER = Path.of("src/test/resources/dev/handoff/controller/mails");

  /** What people ask for, or do themselves, is in the journal only. */
  private static final Set<String> NO_NEWS =
      Set.of(
          "spec-applied",
          "operator-acted",
          "node-shut-down",
          "probe-changed",
          "primary-changed",
          "retry-begun",
          "outage-ended",
          "unknown-time-ended");

  private static final Map<AlertScenario, List<Alert>> PLAYED = new ConcurrentHashMap<>();

  @ParameterizedTest
  @EnumSource
  void everyAlertMatchesItsGoldenFile(AlertScenario scene) throws IOException {
    StringBuilder mails = new StringBuilder("# " + scene.text() + "\n");
    for (Alert alert : alerts(scene)) {
      mails.append("\n────────── Subject: ").append(alert.subject()).append("\n");
      mails.append("────────── ").append(alert.attributes()).append("\n\n");
      mails.append(alert.text());
    }
    Path file = FOLDER.resolve(scene.file());
    if ("write".equals(System.getProperty("handoff.golden"))) {
      Files.createDirectories(FOLDER);
      Files.writeString(file, mails);
    }
    assertEquals(Files.readString(file), mails.toString());
  }

  @Test
  void everyKindOfAlertHasAScenario() {
    Set<String> kinds = new TreeSet<>();
    for (Class<?> event : ClusterEvent.class.getPermittedSubclasses()) {
      kinds.add(Kebab.of(event));
    }
    kinds.removeAll(NO_NEWS);
    kinds.remove("unknown-event"); // This version cannot cause one; see VersionRollbackTest.

    assertEquals(
        kinds,
        all()
            .map(alert -> alert.attributes().get("event"))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Test
  void theManualsTableOfEventsGivesEachSeverityThatAnEventIsSentWith() throws IOException {
    List<String> page = Files.readAllLines(Path.of("../../docs/reference/alerts.md"));
    Set<String> undocumented = new TreeSet<>();
    for (Alert alert : all().toList()) {
      String event = alert.attributes().get("event");
      String severity = alert.attributes().get("severity");
      String row = "\\| `%s` \\|[^|]*\\|[^|]*(%s|varies).*".formatted(event, severity);
      if (page.stream().noneMatch(line -> line.matches(row))) {
        undocumented.add(event + " as " + severity);
      }
    }

    assertEquals(Set.of(), undocumented);
  }

  @Test
  void everyKindOfHoldHasAScenario() {
    Set<String> holds =
        Arrays.stream(Hold.class.getPermittedSubclasses())
            .map(Kebab::of)
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> seen =
        holds.stream()
            .filter(
                hold -> all().anyMatch(a -> a.json().contains("\"handoff manual " + hold + "\"")))
            .collect(Collectors.toCollection(TreeSet::new));

    assertEquals(holds, seen);
  }

  @Test
  void everyAlertHasTheNameOfItsRunbookEntryInItsAttributesAndItsJson() {
    for (Alert alert : all().toList()) {
      String name =
          JsonParser.parseString(alert.json()).getAsJsonObject().get("alert").getAsString();

      assertEquals(name, alert.attributes().get("alert"));
      assertTrue(alert.text().contains("manual:   handoff manual " + name + "\n"), alert::text);
    }
  }

  @Test
  void everySubjectFitsAndIsOneLineOfPlainAscii() {
    all().forEach(alert -> assertTrue(alert.subject().matches("[ -~]{1,99}"), alert.subject()));
  }

  @ParameterizedTest
  @EnumSource
  void resolvingAlertNamesTheIncidentThatWasAlerted(AlertScenario scene) {
    Map<String, Boolean> open = new HashMap<>();
    for (Alert alert : alerts(scene)) {
      String incident = alert.attributes().get("incident");
      if (incident != null) {
        boolean resolves = "true".equals(alert.attributes().get("resolves"));
        assertFalse(
            Boolean.FALSE.equals(open.put(incident, !resolves)),
            () -> "news of " + incident + " after its end: " + alert.subject());
      }
    }
  }

  @Test
  void noMailShowsAnEpochOrAScore() {
    all()
        .forEach(a -> assertFalse(a.text().matches("(?s).*(epoch|score| \\+\\d+\\)).*"), a.text()));
  }

  @Test
  void noMailCallsANodeUnableToRunWhatItServes() {
    Pattern both = Pattern.compile("(?s)served by (\\S+?)[;.\n].*\n  \\1 [^\n]*cannot run");
    all().forEach(alert -> assertFalse(both.matcher(alert.text()).find(), alert.text()));
  }

  @Test
  void everyMailAboutAnAddressThatWasTakenNamesTheSameEntry() {
    Stream.of(AlertScenario.DRIFT, AlertScenario.DRIFT_THAT_LASTS)
        .map(scene -> alerts(scene).getLast().text())
        .forEach(text -> assertTrue(text.contains("handoff manual drift-found\n"), text));
  }

  @Test
  void noMailSuggestsDeletingANodeWhileClientsAreServed() {
    all()
        .filter(alert -> alert.subject().contains(" is served"))
        .forEach(
            a -> assertFalse(a.text().matches("(?s).*(spec without|have deleted).*"), a.text()));
  }

  private static Stream<Alert> all() {
    return Arrays.stream(AlertScenario.values()).flatMap(scene -> alerts(scene).stream());
  }

  private static List<Alert> alerts(AlertScenario scene) {
    return PLAYED.computeIfAbsent(scene, AlertScenario::advance);
  }
}
