package dev.handoff.beacon.host.exec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Keeps the end of an output of any length. */
final class Tail {

  private static final int MAX_LINES = 3;

  /** A heartbeat cuts a message at its end, so older lines must leave room for the newest. */
  private static final int MAX_CHARACTERS = 110;

  private final int maxBytes;
  private byte[] lastBytes = new byte[0];

  Tail(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized void add(byte[] bytes, int count) {
    byte[] joined = Arrays.copyOf(lastBytes, lastBytes.length + count);
    System.arraycopy(bytes, 0, joined, lastBytes.length, count);
    lastBytes =
        joined.length <= maxBytes
            ? joined
            : Arrays.copyOfRange(joined, joined.length - maxBytes, joined.length);
  }

  /** Returns the kept output. */
  synchronized String text() {
    return new String(lastBytes, StandardCharsets.UTF_8).strip();
  }

  /** Joins the last lines into one and replaces control characters. */
  static String lastLines(String text) {
    String[] lines =
        text.lines().map(String::strip).filter(line -> !line.isEmpty()).toArray(String[]::new);
    int from = Math.max(0, lines.length - MAX_LINES);
    String joined = String.join(" | ", Arrays.asList(lines).subList(from, lines.length));
    while (joined.length() > MAX_CHARACTERS && ++from < lines.length) {
      joined = String.join(" | ", Arrays.asList(lines).subList(from, lines.length));
    }
    return joined.replaceAll("\\p{Cntrl}", "?");
  }
}
