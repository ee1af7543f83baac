package dev.handoff.lab.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Samples;
import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class JsonReporterTest {

  private final StringBuilder out = new StringBuilder();
  private final StringBuilder errors = new StringBuilder();
  private final JsonReporter lines =
      new JsonReporter(
          line -> out.append(line).append('\n'), line -> errors.append(line).append('\n'));

  static Stream<Arguments> events() {
    Cause cause = new Cause.ServiceFailed("httpd", "a", 2, 2);
    return Stream.of(
        Arguments.of(
            new ClusterEvent.OwnerChanged(
                "front",
                "a",
                "b",
                3,
                cause,
                List.of("eipalloc-1"),
                Duration.ofMillis(12),
                Duration.ofMillis(34),
                Duration.ofMillis(56),
                null),
            """
            "event":"owner-changed","group":"front","from":"a","to":"b","epoch":3,\
            "cause":"httpd failed 2 of 2","detect-ms":12,"move-ms":34,"serve-ms":56\
            """),
        Arguments.of(
            new ClusterEvent.ResourceFailed("httpd", "a", 1, 2, "killed", null),
            """
            "event":"resource-failed","resource":"httpd","node":"a","fail-count":1,\
            "threshold":2,"detail":"killed\"\
            """),
        Arguments.of(
            new ClusterEvent.NodeUnreachable("a", Duration.ofSeconds(2)),
            "\"event\":\"node-unreachable\",\"node\":\"a\",\"unreachable-ms\":2000"),
        Arguments.of(
            new ClusterEvent.NodeReturned("a"), "\"event\":\"node-returned\",\"node\":\"a\""),
        Arguments.of(
            new ClusterEvent.Held("front", new Hold.AllUnreachable()),
            """
            "event":"held","group":"front",\
            "reason":"every node is unreachable, so nothing is moved until one reports again\"\
            """));
  }

  @ParameterizedTest
  @MethodSource("events")
  void writesEventsWithTimestamps(ClusterEvent event, String members) {
    lines.onEvent(JournalEntry.withoutIncident("web", 7, Samples.NOON, event));

    assertEquals("{\"at\":\"2026-01-01T12:00:00.123Z\"," + members + "}\n", written());
  }

  @Test
  void writesOnlyDocumentedEvents() {
    lines.onEvent(
        JournalEntry.withoutIncident(
            "web", 7, Samples.NOON, new ClusterEvent.SpecApplied(List.of("created"), null, null)));

    assertEquals("", written());
  }

  @Test
  void writesStepsGapsAlertsAndTheResult() {
    Scenario.NumberedStep wait =
        new Scenario.NumberedStep(3, "s.yaml:9:5", new ScenarioStep.Wait(Duration.ofSeconds(1)));
    lines.onStepEnd(wait, true, "", Duration.ZERO);
    lines.onStepEnd(wait, false, "it did not", Duration.ZERO);
    lines.onOutageMeasured("eip", Duration.ofMillis(1_234));
    lines.onAlert(new Alert("web-7", "web", "subject", "text", "{}", Map.of()));
    lines.onScenarioEnd(
        new Scenario("s", Samples.spec("web", 1), Set.of(), List.of()), false, Duration.ZERO);

    String all = written();
    assertTrue(all.contains("\"event\":\"step\",\"index\":3,\"ok\":true,\"detail\":\"wait 1 s\"}"));
    assertTrue(all.contains("\"ok\":false,\"detail\":\"s.yaml:9:5: wait 1 s: it did not\"}"), all);
    assertTrue(all.contains("\"event\":\"gap\",\"address\":\"eip\",\"seconds\":1.234}"), all);
    assertTrue(all.contains("\"event\":\"alert\",\"id\":\"web-7\",\"subject\":\"subject\"}"), all);
    assertTrue(all.endsWith("\"event\":\"result\",\"ok\":false}\n"), all);
  }

  @Test
  void resultStaysTheLastLineWhileTheLabShutsDown() {
    lines.onScenarioEnd(
        new Scenario("s", Samples.spec("web", 1), Set.of(), List.of()), true, Duration.ZERO);
    lines.onAlert(new Alert("web-7", "web", "subject", "text", "{}", Map.of()));

    assertEquals(1, written().lines().count(), this::written);
  }

  @Test
  void writesErrorsSeparately() {
    lines.onError("the disk is full");
    lines.onLabStart(Samples.spec("web", 1), Map.of(), List.of("eipalloc-1 was created"));

    assertEquals("", written());
    assertEquals("the disk is full\neipalloc-1 was created\n", errors.toString());
  }

  private String written() {
    return out.toString();
  }
}
