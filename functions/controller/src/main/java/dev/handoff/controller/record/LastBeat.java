package dev.handoff.controller.record;

import dev.handoff.events.link.BeatId;
import java.time.Instant;

/**
 * The newest beat of a node that the controller has seen.
 *
 * @param since when an evaluation first saw it, by the controller's clock. The age of an unchanged
 *     sequence is measured only from here, and is only a reason for a second read
 */
public record LastBeat(String boot, long sequence, Instant since) {

  private static final String MALFORMED = "malformed ";

  /** Creates the entry for a malformed beat. */
  public static LastBeat ofMalformed(String text, Instant since) {
    return new LastBeat(mark(text), 0, since);
  }

  /** Returns whether the stored text was no valid beat. Its digest then stands in for the boot. */
  public boolean isMalformed() {
    return boot.startsWith(MALFORMED);
  }

  /** Returns whether this entry stands for this malformed text. */
  public boolean isMalformed(String text) {
    return isOf(mark(text), 0);
  }

  private static String mark(String text) {
    return MALFORMED + "%d %08x".formatted(text.length(), text.hashCode());
  }

  /** Returns whether this entry stands for the beat with this boot and sequence. */
  public boolean isOf(String otherBoot, long otherSequence) {
    return boot.equals(otherBoot) && sequence == otherSequence;
  }

  public BeatId id() {
    return new BeatId(boot, sequence);
  }
}
