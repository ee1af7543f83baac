package dev.handoff.events.link;

import dev.handoff.events.text.PlainText;

/** Identifies one beat of a node. */
public record BeatId(String boot, long sequence) {
  /** How many characters of an id or a name in a beat are kept. */
  public static final int MAX_LENGTH = 256;

  public BeatId {
    boot = PlainText.line(boot, MAX_LENGTH);
  }
}
