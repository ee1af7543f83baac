package dev.handoff.oci.streaming;

import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a node's newest heartbeat message, stored in the bucket. After the stream's retention
 * has expired, the copy distinguishes a node that was never seen from a node that has been
 * unreachable for days. It also avoids repeated searches of the stream.
 *
 * <p>A stream cannot be emptied, so the messages of a removed node are hidden by a tombstone, which
 * is a copy without text.
 *
 * @param stream the OCID of the stream that the message came from
 * @param offset the message's offset
 * @param at the time at which the message arrived, by the Streaming service's clock
 * @param text the message's content, or null if this is a tombstone
 */
record StoredBeat(String stream, long offset, Instant at, @Nullable String text) {

  /** Returns a copy of a stream message, to be saved in the bucket. */
  static StoredBeat of(String stream, Message message) {
    return new StoredBeat(stream, message.offset(), message.arrivedAt(), message.text());
  }

  /** Returns a tombstone that hides the given message and all earlier messages of the stream. */
  static StoredBeat tombstoneFor(String stream, Message message) {
    return new StoredBeat(stream, message.offset(), message.arrivedAt(), null);
  }

  /**
   * Parses a saved heartbeat. Returns empty if the object is missing or malformed, so that the
   * caller can write a new copy.
   */
  static Optional<StoredBeat> parse(Optional<StoredObject> stored) {
    try {
      return stored.isEmpty()
          ? Optional.empty()
          : Optional.of(Json.read(stored.get().text(), StoredBeat.class));
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  /** Returns the original message. */
  Message toMessage() {
    return new Message(offset, at, text == null ? "" : text);
  }

  /** Whether this is a tombstone that hides the message. */
  boolean isTombstoneFor(String stream, Message message) {
    return text == null && stream.equals(this.stream) && message.offset() <= offset;
  }

  /** Whether this is a copy of the message. */
  boolean isCopyOf(String stream, Message message) {
    return text != null && stream.equals(this.stream) && message.offset() == offset;
  }
}
