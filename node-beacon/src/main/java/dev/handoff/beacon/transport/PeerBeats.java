package dev.handoff.beacon.transport;

import com.google.gson.stream.JsonReader;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Beat;
import java.io.IOException;
import java.io.StringReader;
import org.jspecify.annotations.Nullable;

/**
 * Parses only the boot ID and the sequence number of a peer's heartbeat. The rest is skipped to
 * protect this beacon's heap: any process on the peer can write the heartbeat, and thousands of
 * attributes would take many times their JSON size once parsed.
 */
public final class PeerBeats {

  private PeerBeats() {}

  /**
   * Parses a peer's heartbeat.
   *
   * @param key the peer's key in the store
   * @return the heartbeat, or null if the JSON is malformed, which does not show whether the peer
   *     is alive
   */
  public static @Nullable PeerBeat read(String key, String json) {
    String boot = null;
    Long sequence = null;
    try (JsonReader reader = new JsonReader(new StringReader(json))) {
      reader.beginObject();
      while (reader.hasNext()) {
        switch (reader.nextName()) {
          case "boot" -> boot = reader.nextString();
          case "sequence" -> sequence = reader.nextLong();
          default -> reader.skipValue();
        }
      }
    } catch (IOException | IllegalStateException | NumberFormatException _) {
      return null;
    }
    return boot == null || boot.length() > Beat.MAX_LENGTH || sequence == null
        ? null
        : new PeerBeat(key, boot, sequence);
  }
}
