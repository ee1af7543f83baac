package dev.handoff.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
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
  void theReasonForARefusedPlanIsKeptAsPlainText() {
    BeaconReport report = BeaconReport.EMPTY.withPlanRefusal("no" + ESCAPE);

    assertEquals("no\\u001b[2J", report.planRefusal());
  }

  @Test
  void anUnknownSelfFencingStateIsMalformed() {
    BeaconReport cutOff = BeaconReport.EMPTY.withSelfFencing(SelfFencingState.CUT_OFF);
    String json = Json.write(Beat.builder("web", "a", "boot").beacon(cutOff).build());

    var refused =
        assertThrows(
            MalformedMessageException.class,
            () -> Json.read(json.replace("cut-off", "cutoff"), Beat.class));

    assertTrue(String.valueOf(refused.getMessage()).contains("$.beacon.selfFencing"));
  }

  private static Beat beat(
      String cluster, String node, String plan, Map<String, String> attributes) {
    return Beat.builder(cluster, node, "boot")
        .sequence(1)
        .planVersion(plan)
        .attributes(attributes)
        .build();
  }
}
