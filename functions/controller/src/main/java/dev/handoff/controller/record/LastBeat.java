package dev.handoff.controller.record;

import dev.handoff.events.link.BeatId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The newest heartbeat of a node that the controller has seen.
 *
 * @param since when an evaluation first saw the heartbeat, by the controller's clock. The
 *     heartbeat's age is measured from this time. A high age only prompts a second read, and does
 *     not prove that the node is unreachable
 * @param malformedDigest the length and hash of the stored text if it was not a valid heartbeat,
 *     and otherwise null. A malformed heartbeat has the boot id "unknown" and the sequence number
 *     zero
 * @param sent the heartbeat's own timestamp, or null if it is not known. It only dates an outage
 *     after a later heartbeat has overwritten this one
 */
public record LastBeat(
    String boot,
    long sequence,
    Instant since,
    @Nullable String malformedDigest,
    @Nullable Instant sent) {

  /** Creates the entry for a valid heartbeat. */
  public static LastBeat of(String boot, long sequence, Instant since) {
    return new LastBeat(boot, sequence, since, null, null);
  }

  /** Creates the entry for a malformed heartbeat. */
  public static LastBeat ofMalformed(String text, Instant since) {
    return new LastBeat("unknown", 0, since, digestOf(text), null);
  }

  public LastBeat withSent(Instant time) {
    return new LastBeat(boot, sequence, since, malformedDigest, time);
  }

  /** Returns a copy with a different time at which the heartbeat was first seen. */
  public LastBeat withSince(Instant other) {
    return new LastBeat(boot, sequence, other, malformedDigest, sent);
  }

  /** Returns whether the stored text was not a valid heartbeat. */
  public boolean isMalformed() {
    return malformedDigest != null;
  }

  /** Returns whether this entry was created from the given malformed heartbeat text. */
  public boolean matchesMalformedText(String text) {
    return digestOf(text).equals(malformedDigest);
  }

  private static String digestOf(String text) {
    return "%d-%08x".formatted(text.length(), text.hashCode());
  }

  /**
   * Returns whether this entry records a valid heartbeat with the given boot id and sequence
   * number.
   */
  public boolean matches(String otherBoot, long otherSequence) {
    return !isMalformed() && boot.equals(otherBoot) && sequence == otherSequence;
  }

  public BeatId id() {
    return new BeatId(boot, sequence);
  }
}
