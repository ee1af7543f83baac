package dev.handoff.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BeatTest {

  private static final String ESCAPE = "\u001b[2J";

  @Test
  void attributesAreKeptAsPlainText() {
    Beat beat = beat("web", "a", "", Map.of("load" + ESCAPE, "1\n2"));

    assertEquals(Map.of("load\\u001b[2J", "1\\u000a2"), beat.attributes());
  }

  @Test
  void theNamesOfClusterNodeAndPlanAreKeptAsPlainText() {
    Beat beat = beat("web" + ESCAPE, "a" + ESCAPE, "p" + ESCAPE, Map.of());

    assertEquals(
        List.of("web\\u001b[2J", "a\\u001b[2J", "p\\u001b[2J"),
        List.of(beat.cluster(), beat.node(), beat.planVersion()));
  }

  @Test
  void beaconsOwnAttributesAreNotProbeResults() {
    Beat beat =
        beat("web", "a", "", Map.of("load", "1", Beat.REFUSED_PLAN, "no", Beat.VERSION, "2"));

    assertEquals(Map.of("load", "1"), beat.measured());
  }

  private static Beat beat(
      String cluster, String node, String plan, Map<String, String> attributes) {
    return new Beat(
        cluster,
        node,
        "boot",
        1,
        Duration.ZERO,
        Instant.EPOCH,
        false,
        false,
        plan,
        List.of(),
        List.of(),
        attributes,
        List.of());
  }
}
