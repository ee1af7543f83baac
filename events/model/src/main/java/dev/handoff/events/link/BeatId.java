package dev.handoff.events.link;

import dev.handoff.events.text.PlainText;

/** Identifies one heartbeat of a node. */
public record BeatId(String boot, long sequence) {
  /** The maximum length of an id or a name in a heartbeat, in characters. */
  public static final int MAX_LENGTH = 256;

  public BeatId {
    boot = PlainText.line(boot, MAX_LENGTH);
  }
}
