package dev.handoff.oci.streaming;

import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a node's newest message, stored outside its stream. It distinguishes "never seen" from
 * "not seen for days" after retention ends, and avoids repeated searches. Streams cannot be
 * emptied, so a node is forgotten with a tombstone that hides all earlier messages.
 *
 * @param stream OCID of the source stream
 * @param offset the message's offset
 * @param at arrival time, by the service's clock
 * @param text the message; null for a tombstone
 */
record StoredBeat(String stream, long offset, Instant at, @Nullable String text) {

  /** Copies a message. */
  static StoredBeat of(String stream, Message message) {
    return new StoredBeat(stream, message.offset(), message.arrivedAt(), message.text());
  }

  /** Creates a tombstone for a message and all earlier ones. */
  static StoredBeat tombstoneFor(String stream, Message message) {
    return new StoredBeat(stream, message.offset(), message.arrivedAt(), null);
  }

  /** Parses the object. Returns empty if it is missing or malformed; it is then rewritten. */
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
