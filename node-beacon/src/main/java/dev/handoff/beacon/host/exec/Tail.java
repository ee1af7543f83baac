package dev.handoff.beacon.host.exec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A bounded buffer that keeps only the last bytes of a program's output. */
final class Tail {

  private static final int MAX_LINES = 3;

  /**
   * The length above which {@link #lastLines} drops older lines. Heartbeats truncate long messages
   * at the end, which would otherwise cut off the newest line.
   */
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

  /** Returns the buffered end of the output as text, without surrounding whitespace. */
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
