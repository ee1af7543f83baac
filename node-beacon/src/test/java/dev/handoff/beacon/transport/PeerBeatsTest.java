package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerBeatsTest {

  @Test
  void readsWhatABeaconWrites() {
    assertEquals(
        new PeerBeat("b", "boot", 7), PeerBeats.read("b", Json.write(Beats.beat(7, false))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{\"boot\": \"a\"}",
        "{\"boot\": null, \"sequence\": 1}",
        "{\"boot\": \"a\", \"sequence\": 1.5}",
        "{\"boot\": \"a\", \"sequence\": 1",
        "{\"link\": {\"boot\": \"a\", \"sequence\": 1}}"
      })
  void ignoresMalformedText(String json) {
    assertNull(PeerBeats.read("b", json));
  }

  /** This node repeats a peer's boot in its own beats. */
  @Test
  void ignoresABootThatIsTooLong() {
    String boot = "x".repeat(Beat.MAX_LENGTH + 1);

    assertNull(PeerBeats.read("b", "{\"boot\": \"" + boot + "\", \"sequence\": 1}"));
  }
}
