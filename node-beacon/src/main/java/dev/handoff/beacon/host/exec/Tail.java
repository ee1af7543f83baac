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

  private static final String LONG_LINE = "(a line that is too long to quote)";

  private final int maxBytes;
  private byte[] lastBytes = new byte[0];
  private boolean isCut;

  Tail(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized void add(byte[] bytes, int count) {
    byte[] joined = Arrays.copyOf(lastBytes, lastBytes.length + count);
    System.arraycopy(bytes, 0, joined, lastBytes.length, count);
    isCut |= joined.length > maxBytes;
    lastBytes =
        joined.length <= maxBytes
            ? joined
            : Arrays.copyOfRange(joined, joined.length - maxBytes, joined.length);
  }

  /** Returns the buffered end of the output as text, without surrounding whitespace. */
  synchronized String text() {
    return decode(lastBytes, isCut);
  }

  /**
   * Returns the end of an output as text, without surrounding whitespace. A line that has lost its
   * start is left out, because it may begin inside a secret, which could then not be masked.
   *
   * @param isCut whether earlier bytes of the output are missing
   */
  static String decode(byte[] end, boolean isCut) {
    String text = new String(end, StandardCharsets.UTF_8);
    if (!isCut) {
      return text.strip();
    }
    int lineBreak = text.indexOf('\n');
    String wholeLines = lineBreak < 0 ? "" : text.substring(lineBreak).strip();
    return wholeLines.isEmpty() ? LONG_LINE : wholeLines;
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
