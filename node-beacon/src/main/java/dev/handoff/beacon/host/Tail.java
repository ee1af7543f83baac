package dev.handoff.beacon.host;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The end of an output, however long it was. */
final class Tail {

  private static final int MOST_LINES = 3;

  /** A heartbeat cuts a message at its end, so older lines must leave room for the newest. */
  private static final int MOST_CHARACTERS = 110;

  private final int mostBytes;
  private byte[] end = new byte[0];

  Tail(int mostBytes) {
    this.mostBytes = mostBytes;
  }

  synchronized void add(byte[] bytes, int count) {
    byte[] joined = Arrays.copyOf(end, end.length + count);
    System.arraycopy(bytes, 0, joined, end.length, count);
    end =
        joined.length <= mostBytes
            ? joined
            : Arrays.copyOfRange(joined, joined.length - mostBytes, joined.length);
  }

  /** All that was kept. */
  synchronized String text() {
    return new String(end, StandardCharsets.UTF_8).strip();
  }

  /** The last lines of a text as one line, without what a terminal would obey. */
  static String lastLines(String text) {
    String[] lines =
        text.lines().map(String::strip).filter(line -> !line.isEmpty()).toArray(String[]::new);
    int from = Math.max(0, lines.length - MOST_LINES);
    String joined = String.join(" | ", Arrays.asList(lines).subList(from, lines.length));
    while (joined.length() > MOST_CHARACTERS && ++from < lines.length) {
      joined = String.join(" | ", Arrays.asList(lines).subList(from, lines.length));
    }
    return joined.replaceAll("\\p{Cntrl}", "?");
  }
}
