package dev.handoff.beacon.transport;

import com.google.gson.stream.JsonReader;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Beat;
import java.io.IOException;
import java.io.StringReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the boot and the sequence of a peer's beat, and skips the rest. Any process on the peer can
 * write that text, and a whole beat with thousands of attributes would take many times its size in
 * this beacon's heap.
 */
public final class PeerBeats {

  private PeerBeats() {}

  /**
   * Reads a beat.
   *
   * @param key the peer's key in the store
   * @return null if the text is malformed, which proves nothing about the peer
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
