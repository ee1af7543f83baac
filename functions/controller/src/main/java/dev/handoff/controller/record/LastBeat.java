package dev.handoff.controller.record;

import dev.handoff.events.link.BeatId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The newest beat of a node that the controller has seen.
 *
 * @param since when an evaluation first saw it, by the controller's clock. The age of an unchanged
 *     sequence is measured only from here, and is only a reason for a second read
 * @param malformedDigest the length and hash of the stored text if that was not a valid beat, and
 *     otherwise null. A malformed beat has the boot "unknown" and the sequence zero
 */
public record LastBeat(
    String boot, long sequence, Instant since, @Nullable String malformedDigest) {

  /** Creates the entry for a valid beat. */
  public static LastBeat of(String boot, long sequence, Instant since) {
    return new LastBeat(boot, sequence, since, null);
  }

  /** Creates the entry for a malformed beat. */
  public static LastBeat ofMalformed(String text, Instant since) {
    return new LastBeat("unknown", 0, since, digestOf(text));
  }

  /** Returns a copy that was first seen at another time. */
  public LastBeat withSince(Instant other) {
    return new LastBeat(boot, sequence, other, malformedDigest);
  }

  /** Returns whether the stored text was not a valid beat. */
  public boolean isMalformed() {
    return malformedDigest != null;
  }

  /** Returns whether this entry stands for this malformed text. */
  public boolean matchesMalformedText(String text) {
    return digestOf(text).equals(malformedDigest);
  }

  private static String digestOf(String text) {
    return "%d-%08x".formatted(text.length(), text.hashCode());
  }

  /** Returns whether this entry stands for the beat with this boot and sequence. */
  public boolean matches(String otherBoot, long otherSequence) {
    return !isMalformed() && boot.equals(otherBoot) && sequence == otherSequence;
  }

  public BeatId id() {
    return new BeatId(boot, sequence);
  }
}
