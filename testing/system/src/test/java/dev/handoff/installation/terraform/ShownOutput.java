package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;

/**
 * Compares what a command prints with what a page shows, in a block that begins with {@code $
 * COMMAND}.
 *
 * <p>Each line of the block must be printed, in that order. The command may print more, such as a
 * retry on a busy machine. Ids, numbers, paths and the machine's architecture may differ.
 */
final class ShownOutput {

  private ShownOutput() {}

  /** Fails unless the output of a command has all lines that the manual shows of it. */
  static void check(List<String> shown, String command, String output) {
    List<String> rest = new ArrayList<>(output.lines().map(ShownOutput::general).toList());
    for (String line : shown) {
      int at = rest.indexOf(general(line));
      assertTrue(
          at >= 0,
          () -> "The manual shows '%s', but %s printed:%n%s".formatted(line, command, output));
      rest.subList(0, at + 1).clear();
    }
  }

  /** Removes the colours from a line, and what differs from run to run. */
  private static String general(String line) {
    return line.replaceAll("\\e\\[[0-9;]*m", "")
        .replaceAll("\\b([a-z]+)-[0-9a-f]{8,}\\b", "$1-ID")
        .replaceAll("handoff-web-\\w+", "INSTALLATION")
        .replaceAll("handoff-beacon_\\S+", "PACKAGE")
        .replaceAll(" /\\S+", " PATH")
        .replaceAll("\\b[1-9]\\d*\\b", "N")
        .strip();
  }
}
